import CarameloClient
import CarameloContract

/// Advice for the errors of replicas, and notes about restricted replicas.
extension HealthChecks {
    private static let warningsWithOwnFinding = [
        ServiceHealth.Problem.brokerData, ServiceHealth.Problem.sharedDatabase, ServiceHealth.Problem.sharedRedis,
    ]

    /// Nil if the error names no known reason.
    func advice(for error: String) -> String? {
        let adoption = ServiceHealth.Database.adoptionCommand
        if error.contains(adoption) {
            return localized(
                "correct `DATABASE_URL`, or run `\(adoption)` if you have replaced the database on purpose. "
                    + "Requests wait for a replica with the right database",
                "corrija `DATABASE_URL`, o ejecute `\(adoption)` si reemplazó la base de datos a propósito. "
                    + "Las solicitudes esperan a una réplica con la base correcta")
        }
        if error.contains(ServiceHealth.Database.unreadableRecord) { return recordAdvice }
        return switch RefusalReason(of: error) {
        case .limit:
            localized(
                "raise the limit that the server names, or run fewer replicas. "
                    + "`docs/operating/sizing.md` lists the connections that a replica needs",
                "aumente el límite que nombra el servidor, o use menos réplicas. "
                    + "`docs/operating/sizing.md` indica las conexiones que necesita una réplica")
        case .login:
            localized(
                "check the user and the password in `AMQP_URL`", "revise el usuario y la contraseña en `AMQP_URL`")
        case .virtualHost:
            localized(
                "check that the vhost in `AMQP_URL` exists, and that the user has permissions in that vhost",
                "revise que el vhost de `AMQP_URL` exista y que el usuario tenga permisos en ese vhost")
        case .permission, .other: nil
        }
    }

    private var recordAdvice: String {
        let add = "`rabbitmq-streams add_replica --vhost VHOST \(QueueName.intakeDatabase) NODE`"
        let delete = "`rabbitmqctl delete_queue --vhost VHOST \(QueueName.intakeDatabase)`"
        return localized(
            "start all RabbitMQ nodes. For a node that has joined the cluster, run \(add). If the stream stays "
                + "unreadable, as after a power loss, check `DATABASE_URL` of all replicas, then run \(delete) and "
                + "`bookings broker setup`",
            "inicie todos los nodos de RabbitMQ. Para un nodo que se unió al clúster, ejecute \(add). Si el stream sigue "
                + "ilegible, como tras un corte de energía, revise `DATABASE_URL` de todas las réplicas; luego ejecute "
                + "\(delete) y `bookings broker setup`")
    }

    var readinessAdvice: String {
        localized(
            "remove the cause of the error; the replica then resumes automatically. "
                + "If RabbitMQ denies access, `bookings broker setup` restores the permissions",
            "corrija la causa del error; luego la réplica continúa sola. "
                + "Si RabbitMQ niega el acceso, `bookings broker setup` restablece los permisos")
    }

    var comparisonAdvice: String {
        localized(
            "compare the settings and the network with those of the other replicas, or undo the rollout",
            "compare la configuración y la red con las de las otras réplicas, o revierta el despliegue")
    }

    /// A clause that names what a lock in PostgreSQL holds up, and the advice; nil if no work waits for a lock.
    var lock: (clause: String, fix: String)? {
        let all = replies.started(.bookingIntake).flatMap { $0.locked ?? [] }
        if all.isEmpty { return nil }
        let names = all.indices.filter { all.firstIndex(of: all[$0]) == $0 }.map { all[$0] }.joined(separator: ", ")
        let query =
            "`SELECT pid, application_name, state, xact_start FROM pg_stat_activity ORDER BY xact_start LIMIT 5`"
        let fix = localized(
            "find the oldest transaction with \(query). End it in its program, or with "
                + "`SELECT pg_terminate_backend(PID)`; the work then resumes automatically",
            "busque la transacción más antigua con \(query). Termínela en su programa, o con "
                + "`SELECT pg_terminate_backend(PID)`; luego el trabajo continúa solo")
        return (localized("; a lock in PostgreSQL holds up ", "; un bloqueo en PostgreSQL detiene ") + names, fix)
    }

    /// Notes about replicas that work with a restriction, such as too few connections.
    var warningFindings: [Finding] {
        HealthReporter.allCases.flatMap { reporter in
            let all = (replies.byService[reporter] ?? []).flatMap { $0.warnings ?? [] }
                .filter { !Self.warningsWithOwnFinding.contains($0.part) }
            return all.indices.filter { all.firstIndex(of: all[$0]) == $0 }.map { all[$0] }.map { warning in
                let service = reporter.rawValue
                let text = localized(
                    "\(service) works with a restriction: \(warning.part): \(warning.error)",
                    "\(service) funciona con una restricción: \(warning.part): \(warning.error)")
                return Finding(level: .note, code: "restricted", service: service, text: text, fix: fix(warning))
            }
        }
    }

    private func fix(_ warning: ServiceHealth.Problem) -> String {
        if warning.part.hasSuffix(ServiceHealth.Problem.loginSuffix), RefusalReason(of: warning.error) != .limit {
            return localized(
                "correct the password or certificate, and only then restart the service; "
                    + "see `docs/operating/servers.md`",
                "corrija la contraseña o el certificado, y solo después reinicie el servicio; "
                    + "vea `docs/operating/servers.md`")
        }
        if warning.part == ServiceHealth.Problem.obsoleteStreams {
            return localized(
                "start all RabbitMQ nodes; if the stream remains, run `rabbitmqctl delete_queue --vhost VHOST STREAM`",
                "inicie todos los nodos de RabbitMQ; si el stream sigue, ejecute "
                    + "`rabbitmqctl delete_queue --vhost VHOST STREAM`")
        }
        return advice(for: warning.error)
            ?? localized(
                "`docs/operating/servers.md` lists the requirements",
                "`docs/operating/servers.md` indica los requisitos")
    }
}
