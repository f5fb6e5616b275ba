// Saves pets with Hibernate's pooled ids: java Pets.java JDBC-URL OPTIMIZER COUNT
import org.hibernate.Session;
import org.hibernate.cfg.Configuration;

public class Pets {
    public static void main(String[] args) {
        String mapping = "<?xml version='1.0'?><!DOCTYPE hibernate-mapping PUBLIC"
            + " '-//Hibernate/Hibernate Mapping DTD 3.0//EN' 'classpath://org/hibernate/hibernate-mapping-3.0.dtd'>"
            + "<hibernate-mapping><class entity-name='Pet' table='pet'><id name='id' type='integer'>"
            + "<generator class='org.hibernate.id.enhanced.SequenceStyleGenerator'>"
            + "<param name='sequence_name'>pet_seq</param><param name='increment_size'>50</param>"
            + "<param name='optimizer'>" + args[1] + "</param></generator></id>"
            + "<property name='name' type='string'/></class></hibernate-mapping>";
        int count = Integer.parseInt(args[2]);
        Session session = new Configuration().addXML(mapping)
            .setProperty("hibernate.connection.url", args[0])
            .setProperty("hibernate.dialect", "org.hibernate.dialect.PostgreSQLDialect")
            .setProperty("hibernate.default_entity_mode", "dynamic-map")
            .setProperty("javax.persistence.validation.mode", "none")
            .setProperty("hibernate.hbm2ddl.auto", count == 0 ? "create" : "validate")
            .buildSessionFactory().openSession();

        session.beginTransaction();
        for (int i = 0; i < count; i++)
            session.save("Pet", new java.util.HashMap<>(java.util.Map.of("name", "Rex")));
        session.getTransaction().commit();
    }
}
