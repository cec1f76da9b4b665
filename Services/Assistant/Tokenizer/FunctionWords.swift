import CarameloLanguages

/// The stop words: articles, pronouns, auxiliaries, greetings and other words that carry no meaning by themselves.
enum FunctionWords {
    /// Whether a word can be ignored in either language. Modifiers such as `without` can't be ignored.
    static func contains(_ word: String) -> Bool { english.contains(word) || spanish.contains(word) }

    /// Whether a word is a function word of this language, including the modifiers.
    static func has(_ word: String, in language: Language) -> Bool {
        language == .spanish ? allSpanish.contains(word) : allEnglish.contains(word)
    }

    private static let allEnglish = Set((snowballEnglish + " " + moreEnglish).entries)
    private static let allSpanish = Set((snowballSpanish + " " + moreSpanish).entries)
    private static let english = allEnglish.subtracting(modifiers)
    private static let spanish = allSpanish.subtracting(modifiers)

    /// Function words that change the meaning of a question. A question with such a word is answered only if the word
    /// is recognised as a ``Preposition``, as part of a period, or as a concept.
    private static let modifiers = Set(
        """
        from until with by each against between through before after above below under off up down again further once
        no nor not only same other few more most than when where why how who whom because while don t will should
        desde hasta con sin por entre contra antes no ni nada mas poco otro otra otros otras cuando donde quien quienes
        como porque muchos estados sentido sentida sentidos sentidas
        """.entries)

    // The stop word lists of Snowball (snowballstem.org), whole, as PostgreSQL ships them, without accents.
    // Copyright (c) 2001, Dr Martin Porter; (c) 2002, Richard Boulton.
    // Their BSD 3-Clause licence is in Shared/Packaging/other-works.txt.
    private static let snowballEnglish = """
        i me my myself we our ours ourselves you your yours yourself yourselves he him his himself she her hers
        herself it its itself they them their theirs themselves what which who whom this that these those am is are
        was were be been being have has had having do does did doing a an the and but if or because as until while of
        at by for with about against between into through during before after above below to from up down in out on
        off over under again further then once here there when where why how all any both each few more most other
        some such no nor not only own same so than too very s t can will just don should now
        """
    private static let snowballSpanish = """
        de la que el en y a los del se las por un para con no una su al lo como mas pero sus le ya o este si porque
        esta entre cuando muy sin sobre tambien me hasta hay donde quien desde todo nos durante todos uno les ni
        contra otros ese eso ante ellos e esto mi antes algunos unos yo otro otras otra tanto esa estos mucho quienes
        nada muchos cual poco ella estar estas algunas algo nosotros mis tu te ti tus ellas nosotras vosotros vosotras
        os mio mia mios mias tuyo tuya tuyos tuyas suyo suya suyos suyas nuestro nuestra nuestros nuestras vuestro
        vuestra vuestros vuestras esos esas estoy estamos estais estan estes estemos esteis esten estare estaras
        estara estaremos estareis estaran estaria estarias estariamos estariais estarian estaba estabas estabamos
        estabais estaban estuve estuviste estuvo estuvimos estuvisteis estuvieron estuviera estuvieras estuvieramos
        estuvierais estuvieran estuviese estuvieses estuviesemos estuvieseis estuviesen estando estado estada estados
        estadas estad he has ha hemos habeis han haya hayas hayamos hayais hayan habre habras habra habremos habreis
        habran habria habrias habriamos habriais habrian habia habias habiamos habiais habian hube hubiste hubo
        hubimos hubisteis hubieron hubiera hubieras hubieramos hubierais hubieran hubiese hubieses hubiesemos
        hubieseis hubiesen habiendo habido habida habidos habidas soy eres es somos sois son sea seas seamos seais
        sean sere seras sera seremos sereis seran seria serias seriamos seriais serian era eras eramos erais eran fui
        fuiste fue fuimos fuisteis fueron fuera fueras fueramos fuerais fueran fuese fueses fuesemos fueseis fuesen
        sintiendo sentido sentida sentidos sentidas siente sentid tengo tienes tiene tenemos teneis tienen tenga
        tengas tengamos tengais tengan tendre tendras tendra tendremos tendreis tendran tendria tendrias tendriamos
        tendriais tendrian tenia tenias teniamos teniais tenian tuve tuviste tuvo tuvimos tuvisteis tuvieron tuviera
        tuvieras tuvieramos tuvierais tuvieran tuviese tuvieses tuviesemos tuvieseis tuviesen teniendo tenido tenida
        tenidos tenidas tened
        """

    // Function words that Snowball omits, followed by greetings, courtesies, and verbs that only introduce a request.
    private static let moreEnglish = """
        us mine would could might may shall must ought anything something everything anyone anybody someone somebody
        every whether also still yet already ever even really quite well actually currently exactly approximately
        roughly around within across regarding anyway however though please pls kindly thanks thank hi hello hey dear
        greetings sorry ok okay yes yeah oh um d m re ve im ive id whats hows theres thats lets u tell show give see
        know find check look looking let like want wanted wish wondering wonder curious interested ask help get gets
        got getting put done display provide view information info details detail question quick possible current
        actual exact thing things
        """
    private static let moreSpanish = """
        usted ustedes ud uds vos unas aquel aquella aquellos aquellas aquello alguno alguna algun alguien toda todas
        cuales cualquier ambos ambas ser sido siendo haber tener aqui aca ahi ahora aun todavia entonces pues asi tan
        bien actualmente exactamente aproximadamente realmente acerca u hola buenas buenos buen
        saludos gracias porfa porfavor disculpe disculpa perdon oye oiga bueno senor senora senorita amigo ok dime
        digame diga decir decirme dame deme dar darme muestra muestrame muestreme muestre mostrar mostrarme indica
        indicame indiqueme indicar indicarme informar informarme cuentame ver saber conocer consultar averiguar revisar
        verificar buscar busca busco buscando encontrar encuentra obtener quiero quisiera queria querria queremos
        deseo gustaria interesa ayuda ayudar ayudarme ayudame informacion datos detalles pregunta consulta posible
        actual actuales exacto tal existe existen
        """
}
