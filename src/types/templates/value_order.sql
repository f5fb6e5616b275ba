-- One operator of a default B-tree class (default_classes.sql).

@value_function symbol={c}_sort_{name}
@operator schema=converge_internal function={type}_value_{name} left=converge.{type} right=converge.{type} sel=scalar{name} as="order {by}"
