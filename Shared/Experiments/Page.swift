import CarameloHTML
import Foundation

/// A self-contained HTML page for a report. It follows the reader's light or dark theme and fits on a phone's screen.
package struct Page {
    private let title: String
    private let styles: [StaticString]
    private let header: HTML
    private let main: HTML

    /// - Parameter styles: CSS that is added to the style sheet that all reports share.
    package init(
        title: String, style styles: StaticString..., @HTMLBuilder header: () -> HTML, @HTMLBuilder main: () -> HTML
    ) {
        self.title = title
        self.styles = styles
        self.header = header()
        self.main = main()
    }

    /// The source of the whole document.
    package var markup: String {
        let html = tag("html", ["lang": "en"]) {
            tag("head") {
                tag("meta", ["charset": "utf-8"])
                tag("meta", ["name": "viewport", "content": "width=device-width, initial-scale=1"])
                tag("title") { "\(title) – Caramelo" }
                HTML.style([Self.commonStyle] + styles)
            }
            tag("body") {
                tag("header") { header }
                tag("main") { main }
            }
        }
        return "<!DOCTYPE html>\n\(html.markup)\n"
    }

    private static let commonStyle: StaticString = """
        :root { color-scheme: light dark; --paper: #fff; --ink: #1d1b19; --soft: #625c55; --line: #ddd7cf; --shade: #f6f3ef;
          --good: #0b6b3f; --bad: #b3211a; --bad-shade: #fdeceb; }
        @media (prefers-color-scheme: dark) {
          :root { --paper: #171614; --ink: #ece8e2; --soft: #a8a198; --line: #3a3733; --shade: #211f1c;
            --good: #5fd39a; --bad: #ff8a80; --bad-shade: #3b1d1b; } }
        * { box-sizing: border-box; }
        body { margin: 0 auto; padding: 1.5rem 1rem 4rem; max-width: 64rem; background: var(--paper); color: var(--ink);
          font: 1rem/1.5 system-ui, sans-serif; overflow-wrap: anywhere; }
        h1 { margin: 0 0 .5rem; font-size: clamp(1.4rem, 5vw, 2.2rem); line-height: 1.2; text-wrap: balance; overflow-wrap: normal; }
        h2 { margin: 2.5rem 0 .5rem; font-size: 1.25rem; }
        .about { margin: 0 0 .25rem; color: var(--soft); }
        .good { color: var(--good); } .bad { color: var(--bad); }
        td.bad { background: var(--bad-shade); font-weight: 700; }
        table { border-collapse: collapse; width: 100%; }
        caption { padding: .25rem 0; text-align: left; color: var(--soft); }
        th, td { padding: .35rem .75rem .35rem 0; border-bottom: 1px solid var(--line); text-align: left; vertical-align: top; }
        tbody th { font-weight: 600; overflow-wrap: normal; }
        thead th { color: var(--soft); font-weight: 400; }
        .number { text-align: right; font-variant-numeric: tabular-nums; white-space: nowrap; }
        .none { color: var(--soft); }
        code, pre { font: .9em/1.5 ui-monospace, monospace; }
        pre { padding: .75rem; background: var(--shade); white-space: pre-wrap; }
        .wide { overflow-x: auto; } .wide svg { display: block; width: 100%; min-width: 50rem; }
        .legend { display: flex; flex-wrap: wrap; gap: .25rem 1.25rem; margin: .5rem 0; padding: 0; list-style: none; font-size: .9rem; }
        .legend li::before { content: ""; display: inline-block; width: .9rem; height: .55rem; margin-right: .4rem; background: var(--colour); }
        svg text { font: 13px system-ui, sans-serif; fill: var(--soft); }
        svg text.name { fill: var(--ink); } svg .end { text-anchor: end; } svg .middle { text-anchor: middle; }
        .grid { stroke: var(--line); fill: none; } .axis { stroke: var(--soft); fill: none; }
        .rate { fill: none; stroke: var(--colour); stroke-width: 1.5; stroke-linejoin: round; }
        """
}

extension Page {
    /// Writes this page as NAME.html and its data as NAME.json. Existing files are replaced.
    package func write(_ name: String, with json: Data, to folder: URL) throws {
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        try json.write(to: folder.appending(path: name + ".json"), options: .atomic)
        try Data(markup.utf8).write(to: folder.appending(path: name + ".html"), options: .atomic)
    }
}

/// Encodes a value as JSON. The same value always gives the same bytes.
package func encoded(_ value: some Encodable, keys: JSONEncoder.KeyEncodingStrategy = .useDefaultKeys) throws -> Data {
    let encoder = JSONEncoder()
    encoder.keyEncodingStrategy = keys
    encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
    return try encoder.encode(value) + Data("\n".utf8)
}
