extension Vocabulary {
    /// See ``Vocabulary`` for the notation.
    static let spanish: [(concepts: Set<Concept>, words: String)] = [
        (
            [],
            """
            por_favor buenos_dias buen_dia buenas_tardes buenas_noches muchas_gracias con_ustedes con_nosotros no_se
            me_puede me_puedes me_pueden puedes podrias podria podrian puede_decirme puede_darme pueden_decirme
            puede_mostrarme puedo_ver puedo_saber necesito_saber necesito_ver tengo_una_pregunta en_este_momento
            solo_ida solo_de_ida de_ida mas_o_menos que_tal_si hay_que correo electronico aerolinea empresa
            paso_con paso quedo ofrecer* operar* manejar* aereo~ aerea~ en_general
            """
        ),
        ([.amount], "cuanto cuanta monto importe suma a_como"),
        ([.number], "cuantos cuantas muchos muchas numero cantidad"),
        ([.number, .people], "cuanta_gente"),
        ([.how], "como que_tal como_va como_van"),
        ([.how, .summary], "como_vamos"),
        ([.when], "cuando hora~ fecha~"),
        ([.place], "donde adonde"),
        ([.list], "lista listado listar* opciones desglose desglosar*"),
        ([.status], "estado estatus situacion confirmar* confirmacion pendiente aprobada aceptada vigente"),
        ([.summary], "resumen saldo balance informe reporte cifras numeros estadisticas resultados negocio desempeno"),
        ([.total], "total~ acumulado hasta_ahora hasta_hoy hasta_la_fecha hasta_el_momento a_la_fecha historico"),
        ([.price], "precio~ vale valen valdria valor~ tarifa~ cobrar* cotizar* cotizacion saldria"),
        ([.price, .paying], "costo~ coste~ cuesta cuestan costar* pagar* gastar*"),
        ([.price, .departure], "sale salen"),
        ([.base], "base basica"),
        ([.tax], "impuesto~ tasa~ recargo~"),
        ([.pet], "mascota~ animal~"),
        ([.pet, .species], "perro~ perra perrito~ perrita gato~ gata gatito gatita conejo pajaro loro"),
        ([.promotion], "promocion~ promocional descuento~ descontar* oferta~ rebaja~"),
        ([.saving], "ahorrar*"),
        ([.cheapest], "barato~ barata~ economico~ economica~ menos_caro menos_costoso"),
        ([.mostExpensive], "caro~ cara~ costoso~ costosa~"),
        ([.bringing], "llevar* incluir* incluye incluyen incluido~ incluida~ usar* aplicar* agregar*"),
        ([.flight], "vuelo~ avion~ salidas horario~ itinerario~"),
        ([.ticket], "tiquete~ pasaje~ boleto~ billete~"),
        ([.seats], "asiento~ cupo~ puesto~ silla~ plaza~ espacio disponibilidad capacidad ocupacion"),
        ([.full], "lleno~ agotado~"),
        ([.available], "disponible~ libre~ queda quedan programado~"),
        ([.departure], "salir* saldra salida despegar* parte"),
        ([.travel], "volar* vuela vuelan viajar* ir irme voy va van vamos visitar*"),
        ([.travel, .journey], "viajes"),
        ([.destinations], "destino~ ciudad~ lugar~ sitios"),
        ([.first], "primer mas_temprano"),
        ([.people], "persona~ gente pasajero~ viajero~"),
        ([.adults], "adulto~"),
        ([.children], "nino~ nina~ menores infante~ bebe~ hijo~ hija~"),
        ([.customers], "cliente~"),
        ([.booking], "reserva~ reservacion~ solicitud~ pedidos compras reservado~ reservada~"),
        ([.booking, .imperative], "reservar*"),
        ([.cancelled], "cancelacion~ cancelado~ cancelada~ cancelaron anulado~ anulada~ anulacion~ anularon"),
        ([.cancelled, .imperative], "cancelar*"),
        ([.refund], "reembolsar* reembolsos devolucion~ devolver* devuelto"),
        ([.rejected], "rechazar* rechazos"),
        ([.points], "punto~ fidelidad lealtad millas"),
        ([.candies], "dulce~ caramelo~ golosina~"),
        ([.party], "somos familia grupo"),
        ([.speaker], "yo_y mi_y"),
        ([.user], "tengo llevo puedo puede pueden podemos permite permiten"),
        (
            [.revenue],
            """
            venta~ ingreso~ ingresar* recaudar* recaudacion facturacion facturo facture facturamos facturado facturaron
            facturar facturaremos dinero plata
            """
        ),
        ([.selling], "vender* compraron comprado~"),
        (
            [.making],
            """
            hacer hace hacen hizo hicimos hicieron hecho~ hecha~ ganar* generar* recibir* entrar* repartir* entregar*
            dimos dieron dado otorgar* regalar* registrar* realizar* acumular* procesar* transportar* dejo obtuvimos
            """
        ),
        (
            [.opinion],
            """
            opinar* opinion~ piensa piensan comentar* comentario~ queja~ resena~ calificacion~ calificar*
            valoracion~ satisfechos contentos
            """
        ),
        ([.opinion, .complaining], "quejar*"),
        ([.saying], "dice dicen dijeron"),
        (
            [.recommendation],
            "recomendar* recomienda~ recomiendan recomendacion~ sugiere~ sugieren sugerencia~ vacaciones"
        ),
        ([.comparison], "comparar* comparacion comparativo frente contra respecto"),
        ([.most], "mas mayor~ principales mas_alto mas_alta"),
        ([.least], "menos menor peor~ mas_bajo mas_baja menos_vendido~"),
        ([.favourite], "preferido~ preferida~ prefieren favorito~ favorita~ popular~ mejor~ mas_vendido~"),
        ([.average], "promedio media medio"),
        ([.day], "dia~ diario~ diaria~"),
        ([.week], "semana~ semanal~"),
        ([.month], "mes~ mensual~"),
        ([.next], "proximo~ proxima~ siguiente~ pronto"),
        (
            [.expectation],
            "pronostico~ prevision~ previsto~ prevista~ preve preven esperar* proyeccion~ proyectar* estimar* demanda"
        ),
        ([.will], "habra tendremos tendra sera seran vamos_a va_a_haber"),
        ([.will, .travel], "va_a_viajar van_a_viajar va_a_volar van_a_volar"),
        ([.shouldDo], "deber* conviene vale_la_pena"),
        ([.supply], "necesitar* comprar pedir hacen_falta"),
        ([.adjusting], "subir* bajar aumentar* reducir ajustar* promocionar"),
        ([.advice], "consejo~ aconsejar*"),
    ]
}
