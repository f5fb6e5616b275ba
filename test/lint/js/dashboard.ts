// What Grafana's own types say of monitoring/dashboard.json, with panels as it exports them.
import type { Dashboard, FieldConfig, Panel, VariableModel } from '@grafana/schema/dist/esm/raw/dashboard/x/Dashboard_types.gen';
import type * as heatmap from '@grafana/schema/dist/esm/raw/composable/heatmap/panelcfg/x/HeatmapPanelCfg_types.gen';
import type * as stat from '@grafana/schema/dist/esm/raw/composable/stat/panelcfg/x/StatPanelCfg_types.gen';
import type * as timeseries from '@grafana/schema/dist/esm/raw/composable/timeseries/panelcfg/x/TimeSeriesPanelCfg_types.gen';

/** What JSON can say: the names of an enum are strings in it. */
type Json<T> = T extends string ? `${T}` : T extends number | boolean | null | undefined ? T : { [K in keyof T]: Json<T[K]> };

interface Query { refId: string; expr: string; legendFormat: string; instant?: boolean; format?: 'time_series' | 'table' | 'heatmap' }
interface Shown<Type extends string, Options, Custom = object> extends Omit<Panel, 'options' | 'targets' | 'fieldConfig' | 'type'> {
	type: Type;
	options: Options;
	targets: Query[];
	fieldConfig: { defaults: Omit<FieldConfig, 'custom'> & { custom?: Custom }; overrides: [] };
}
type AnyPanel = Shown<'stat', stat.Options> | Shown<'timeseries', timeseries.Options, timeseries.FieldConfig> | Shown<'heatmap', heatmap.Options, heatmap.FieldConfig>;

export type PrometheusDashboard = Json<Omit<Dashboard, 'panels' | 'templating'> & { panels: AnyPanel[]; templating: { list: VariableModel[] } }>;
