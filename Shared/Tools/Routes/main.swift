// Prints the JSON files in Shared/AsyncAPI that are derived from the contract: the route table, the topology and the
// schemas of the field tables. `./dev generate` stores them, and they are the input of the other generators.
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
case ["list"]:
    print((["routes", "topology"] + SchemaFile.all.map(\.path)).joined(separator: "\n"))
case let arguments:
    guard let file = SchemaFile.all.first(where: { arguments == [$0.path] }) else {
        print("usage: caramelo-routes [list | routes | topology | schemas/KEY]")
        exit(64)
    }
    print(try file.text())
}
