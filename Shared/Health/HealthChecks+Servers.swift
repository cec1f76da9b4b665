import CarameloClient
import CarameloContract

/// Findings about the broker and the services' servers.
extension HealthChecks {
    var serverFindings: [Finding] {
        HealthReporter.allCases.filter(\.hasServer).compactMap { reporter in
            let server = server(of: reporter)
            guard server.state == .failing, let detail = server.detail else { return nil }
            let text = localized(
                "\(server.service) can't use \(server.name): \(detail)",
                "\(server.service) no puede usar \(server.name): \(detail)")
            // A mail server words its limits freely, so its reply must not select the advice about connection limits.
            let specific = reporter == .notifier ? addressAdvice : advice(for: detail)
            return Finding(
                level: .problem, code: "server_fails", service: server.service, text: text,
                fix: specific ?? fix(reporter), fault: .serverFailed(reporter))
        }
    }

    private func fix(_ reporter: HealthReporter) -> String {
        switch reporter {
        case .bookingIntake:
            localized(
                "check that PostgreSQL runs, and has disk space, free connections and its synchronous standby, if any; "
                    + "then `DATABASE_URL`. Requests wait and resume automatically",
                "revise que PostgreSQL funcione y tenga disco, conexiones libres y su standby síncrono, si lo usa; "
                    + "luego `DATABASE_URL`. Las solicitudes esperan y continúan solas")
        case .stats:
            localized(
                "check that Redis runs and is not full; then `REDIS_URL`. Bookings continue, and are counted later",
                "revise que Redis funcione y no esté lleno; luego `REDIS_URL`. Las reservas siguen y se cuentan después"
            )
        case .notifier:
            localized(
                "check the mail server, then `SMTP_URL` and its login. Bookings continue, and their mails wait. "
                    + "Mails that the server has rejected are dead letters: replay them",
                "revise el servidor de correo, luego `SMTP_URL` y su usuario. Las reservas siguen y sus correos esperan. "
                    + "Los correos que el servidor rechazó son mensajes fallidos: reenvíelos"
            )
        case .deadLetter:
            localized(
                "if it is full, raise `DEAD_LETTER_MEMORY`, or discard letters, which makes room after an hour. "
                    + "Otherwise read dead-letter's log, and run `dead-letter doctor`",
                "si está lleno, aumente `DEAD_LETTER_MEMORY`, o descarte mensajes: libera espacio en una hora. "
                    + "Si no, lea el registro de dead-letter y ejecute `dead-letter doctor`")
        case .pricing, .candyAccounting, .assistant: readinessAdvice
        }
    }

    /// The finding that explains why no service has replied. An error with a known cause takes precedence over a
    /// timeout.
    var noReply: Finding {
        let errors = HealthReporter.allCases.compactMap { replies.failures[$0] }
        let causes = errors.compactMap { cause(of: $0, service: nil) }
        if let cause = causes.first(where: { $0.code == "refused" }) ?? causes.first { return cause }
        if !replies.hasBrokerResponded {
            let text = localized(
                "RabbitMQ does not respond, or all services are stopped",
                "RabbitMQ no responde, o todos los servicios están detenidos")
            return Finding(level: .problem, code: "nobody_replies", service: nil, text: text, fix: brokerAdvice)
        }
        return Finding(
            level: .problem, code: "nobody_replies", service: nil,
            text: localized(
                "the broker works, but no service replies: they are stopped, or cannot use the broker",
                "el broker funciona, pero ningún servicio responde: están detenidos o no pueden usar el broker"),
            fix: localized(
                "start the services; if they are running, their `/readyz` and logs show what they wait for. "
                    + "`dead-letter doctor` finds missing queues and bindings, and `bookings broker setup` creates them",
                "inicie los servicios; si ya corren, su `/readyz` y sus registros dicen qué esperan. "
                    + "`dead-letter doctor` detecta colas y enlaces faltantes, y `bookings broker setup` los crea"))
    }

    private var brokerAdvice: String {
        localized(
            "check that RabbitMQ runs (`rabbitmq-diagnostics check_running`), then the network and `AMQP_URL`",
            "revise que RabbitMQ funcione (`rabbitmq-diagnostics check_running`), luego la red y `AMQP_URL`")
    }

    /// The finding for an error that the broker has caused; nil for any other error.
    func cause(of error: ClientError, service: String?) -> Finding? {
        func problem(_ code: String, _ text: String, _ fix: String) -> Finding {
            Finding(level: .problem, code: code, service: service, text: text, fix: fix)
        }
        switch error {
        case .unreachable(let reason):
            return problem(
                "broker_unreachable",
                localized("the broker can't be reached: \(reason)", "no hay conexión con el broker: \(reason)"),
                brokerAdvice)
        case .blocked(let reason):
            return problem(
                "broker_blocked",
                localized("the broker is not accepting messages: \(reason)", "el broker no acepta mensajes: \(reason)"),
                localized(
                    "`rabbitmq-diagnostics alarms` names the alarm. Free disk space or memory, but do not delete queues",
                    "`rabbitmq-diagnostics alarms` nombra la alarma. Dele disco o memoria, y no borre ninguna cola"))
        case .refused(let reason):
            return problem(
                "refused", localized("the broker refuses: \(reason)", "el broker no lo permite: \(reason)"),
                advice(for: reason)
                    ?? localized(
                        "only the users `operator` and `stats` may query health, "
                            + "and `bookings broker setup` updates their permissions",
                        "solo los usuarios `operator` y `stats` pueden preguntar, "
                            + "y `bookings broker setup` actualiza sus permisos"))
        default: return nil
        }
    }
}
