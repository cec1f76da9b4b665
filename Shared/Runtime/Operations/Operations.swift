import CarameloContract
import Logging

/// The operations port: `/livez`, `/readyz` and `/metrics`. No service calls another here.
enum Operations {
    /// Headers that proxies add. Other `X-Forwarded-…` headers are left out: service meshes add some to every request.
    private static let proxyHeaders = ["forwarded", "x-forwarded-for", "x-forwarded-host", "x-real-ip"]

    /// The HTTP server.
    /// - Parameters:
    ///   - pages: answers all other requests, if the service has pages.
    ///   - limits: of connections.
    ///   - opened: finished when the server listens.
    static func server(
        _ service: ServiceContext, pages: ServicePlan.Pages?, limits: HTTPServer.Limits = .init(),
        opened: AsyncStream<Void>.Continuation
    ) -> HTTPServer {
        HTTPServer(service, limits: limits) { port in
            service.logger.info(
                "operations port open",
                metadata: ["host": "\(service.settings.httpHost)", "port": "\(port)", "version": "\(Contract.version)"])
            opened.finish()
        } answer: { request in
            guard let pages else { return answer(request, service) ?? Response(.notFound, text: "") }
            // An ingress for the pages must not publish metrics and readiness.
            let isForwarded = request.headerNames.contains(where: proxyHeaders.contains)
            if !isForwarded, let response = answer(request, service) { return response }
            return await pages(request)
        }
    }

    private static func answer(_ request: Request, _ service: ServiceContext) -> Response? {
        switch (request.method, request.path.split(separator: "/")) {
        case ("GET", ["livez"]): return Response(text: "alive\n")
        case ("GET", ["readyz"]):
            let problems = service.health.report
            if problems.isEmpty { return Response(text: "ready\n") }
            return Response(.serviceUnavailable, text: problems.joined(separator: "\n") + "\n")
        case ("GET", ["metrics"]):
            return Response(type: "text/plain; version=0.0.4; charset=utf-8", text: service.registry.text())
        default: return nil
        }
    }
}
