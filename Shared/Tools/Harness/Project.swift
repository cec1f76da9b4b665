import Foundation

/// A file of this project, by its path from the root.
package func projectFile(_ path: String) -> URL {
    URL(filePath: #filePath).appending(path: "../../../../" + path).standardized
}
