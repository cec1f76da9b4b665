// Prints the route table or the topology as JSON, which is the input of the generators: see `./dev generate`.
import CarameloContract
import Glibc

/// A JSON array with one element on each line, which keeps diffs small.
func jsonArray(_ rows: [some Encodable]) -> String {
    "[\n" + rows.map { "  " + String(decoding: JSON.encode($0), as: UTF8.self) }.joined(separator: ",\n") + "\n]"
}

switch CommandLine.arguments.dropFirst() {
case [], ["routes"]:
    print(jsonArray(RouteTable.all.map(RouteRow.init)))
case ["topology"]:
    let topology = Topology(retrySchedule: RetrySchedule(fast: false))
    print(
        """
        {"exchanges": \(jsonArray(topology.exchanges.map(ExchangeRow.init))),
        "queues": \(jsonArray(ServiceQueue.all.map(QueueRow.init))),
        "arguments": \(jsonArray(topology.queues.flatMap(ArgumentRow.rows))),
        "bindings": \(jsonArray(topology.bindings.map(BindingRow.init))),
        "retries": \(jsonArray([false, true].flatMap(RetryRow.rows)))}
        """)
default:
    print("usage: caramelo-routes [routes | topology]")
    exit(64)
}
