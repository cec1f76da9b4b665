/// The name of a message's schema and examples. The health queries of all services share one name.
package func schemaName(of key: String) -> String { key.hasPrefix("query.health.") ? "query.health" : key }
