<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="de" sourcelanguage="en">
<context>
    <name>Adaptation</name>
    <message>
        <source>A hierarchical allreduce needs racks with slower links between them.</source>
        <translation>Ein hierarchisches Allreduce braucht Racks mit langsameren Links dazwischen.</translation>
    </message>
    <message>
        <source>A quorum of all workers would wait for every straggler.</source>
        <translation>Ein Quorum aller Worker würde auf jeden Straggler warten.</translation>
    </message>
    <message>
        <source>A timing study needs this many steps to reach its steady state.</source>
        <translation>Eine Zeitstudie braucht so viele Schritte, um den eingeschwungenen Zustand zu erreichen.</translation>
    </message>
    <message>
        <source>An epoch counts rounds, so it processes fewer samples than a synchronous epoch if workers are late.</source>
        <translation>Eine Epoche zählt Runden und verarbeitet daher weniger Samples als eine synchrone Epoche, wenn Worker sich verspäten.</translation>
    </message>
    <message>
        <source>An epoch processes as many samples as in a synchronous run.</source>
        <translation>Eine Epoche verarbeitet so viele Samples wie in einem synchronen Lauf.</translation>
    </message>
    <message>
        <source>Each worker has its own steps, so a straggler finishes alone and sets the epoch time.</source>
        <translation>Jeder Worker hat eigene Schritte, daher rechnet ein Straggler am Ende allein und bestimmt die Epochenzeit.</translation>
    </message>
    <message>
        <source>One layer holds most of the weights, so sharding saves little memory.</source>
        <translation>Eine Schicht enthält die meisten Gewichte, daher spart Sharding wenig Speicher.</translation>
    </message>
    <message>
        <source>Pipeline stages need equal numbers of equally long layers.</source>
        <translation>Pipeline-Stufen brauchen gleich viele Schichten mit gleicher Rechenzeit.</translation>
    </message>
    <message>
        <source>Sharding saves memory only if no layer holds most of the weights.</source>
        <translation>Sharding spart nur Speicher, wenn keine Schicht die meisten Gewichte enthält.</translation>
    </message>
    <message>
        <source>Tensor parallelism splits pairs of layers, and needs several to show its communication.</source>
        <translation>Tensor-Parallelität teilt Schichtpaare auf und braucht mehrere, damit ihre Kommunikation sichtbar wird.</translation>
    </message>
    <message>
        <source>The batch size changed but its compute time did not, so a sample costs less or more.</source>
        <translation>Die Batchgröße hat sich geändert, ihre Rechenzeit nicht; ein Sample kostet daher weniger oder mehr.</translation>
    </message>
    <message>
        <source>The compute time is proportional to the batch size.</source>
        <translation>Die Rechenzeit ist proportional zur Batchgröße.</translation>
    </message>
    <message>
        <source>The global batch differs from that of the original scenario, which changes the training.</source>
        <translation>Der globale Batch weicht vom ursprünglichen Szenario ab, was das Training verändert.</translation>
    </message>
    <message>
        <source>The setting must fit the number of workers.</source>
        <translation>Die Einstellung muss zur Zahl der Worker passen.</translation>
    </message>
    <message>
        <source>The split must fit the workers, the layers and the batch.</source>
        <translation>Die Aufteilung muss zu Workern, Schichten und Batch passen.</translation>
    </message>
    <message>
        <source>The stages have different numbers of layers, so the longest one sets the pace.</source>
        <translation>Die Stufen haben unterschiedlich viele Schichten, daher bestimmt die längste das Tempo.</translation>
    </message>
    <message>
        <source>The workers share the samples, so that none is left to finish alone.</source>
        <translation>Die Worker teilen sich die Samples, damit keiner am Ende allein rechnet.</translation>
    </message>
    <message>
        <source>These steps are too few for the steady state, so the epoch time is inexact.</source>
        <translation>Diese Schritte reichen nicht für den eingeschwungenen Zustand, daher ist die Epochenzeit ungenau.</translation>
    </message>
    <message>
        <source>These workers cannot split the model, so each holds all of it.</source>
        <translation>Diese Worker können das Modell nicht aufteilen, daher hält jeder das ganze Modell.</translation>
    </message>
    <message>
        <source>This architecture does not support racks or multi-GPU nodes, so each worker gets its own link to the network between them.</source>
        <translation>Diese Architektur unterstützt weder Racks noch Knoten mit mehreren GPUs, daher erhält jeder Worker einen eigenen Link zum Netzwerk dazwischen.</translation>
    </message>
    <message>
        <source>This architecture does not support the setting.</source>
        <translation>Diese Architektur unterstützt die Einstellung nicht.</translation>
    </message>
    <message>
        <source>Without at least two racks of two workers, a hierarchical allreduce is a plain ring.</source>
        <translation>Ohne mindestens zwei Racks mit je zwei Workern ist ein hierarchisches Allreduce ein einfacher Ring.</translation>
    </message>
    <message>
        <source>An asynchronous server applies each gradient alone, where the others apply the mean. This gives a gradient the same weight in both.</source>
        <translation>Ein asynchroner Server wendet jeden Gradienten einzeln an, die anderen den Mittelwert. So hat ein Gradient in beiden Fällen dasselbe Gewicht.</translation>
    </message>
    <message>
        <source>The deeper model would not train with the previous value.</source>
        <translation>Mit dem bisherigen Wert würde das tiefere Modell nicht lernen.</translation>
    </message>
    <message>
        <source>About twice as many micro-batches as stages keep the bubble small.</source>
        <translation>Etwa doppelt so viele Mikro-Batches wie Stufen halten die Blase klein.</translation>
    </message>
    <message>
        <source>A worker then does not miss a round only because it received the last result slightly later.</source>
        <translation>Ein Worker verpasst dann keine Runde, nur weil er das letzte Ergebnis etwas später erhalten hat.</translation>
    </message>
    <message>
        <source>This keeps the global batch as far as possible.</source>
        <translation>So bleibt der globale Batch möglichst gleich.</translation>
    </message>
    <message>
        <source>A tree needs several chunks, so that all its levels send at the same time.</source>
        <translation>Ein Baum braucht mehrere Chunks, damit alle seine Ebenen gleichzeitig senden.</translation>
    </message>
    <message>
        <source>These workers do not hold whole replicas of the usual size, so the model is split differently.</source>
        <translation>Diese Worker ergeben keine ganzen Replikate der üblichen Größe; das Modell wird daher anders aufgeteilt.</translation>
    </message>
    <message>
        <source>Sharding does not divide the activations, which are too large for a GPU without recomputation.</source>
        <translation>Sharding teilt die Aktivierungen nicht auf, und ohne Neuberechnung sind sie zu groß für eine GPU.</translation>
    </message>
</context>
<context>
    <name>AdjustedSetup</name>
    <message>
        <source>The measured allreduce times have no effect: they apply only to uncompressed ring allreduces.</source>
        <translation>Die gemessenen Allreduce-Zeiten haben keine Wirkung: Sie gelten nur für ein Ring-Allreduce ohne Kompression.</translation>
    </message>
    <message>
        <source>Allreduce times measured with %1 workers replace the network settings.</source>
        <translation>Mit %1 Workern gemessene Allreduce-Zeiten ersetzen die Netzeinstellungen.</translation>
    </message>
    <message>
        <source>Times for other worker counts are scaled and can be far off.</source>
        <translation>Zeiten für andere Worker-Zahlen sind skaliert und können stark abweichen.</translation>
    </message>
    <message>
        <source>An allreduce of %1 is below the table and takes its first time.</source>
        <translation>Ein Allreduce von %1 liegt unterhalb der Tabelle und erhält deren erste Zeit.</translation>
    </message>
    <message>
        <source>An allreduce of %1 is above the table, so its time is extrapolated.</source>
        <translation>Ein Allreduce von %1 liegt oberhalb der Tabelle; die Zeit wird extrapoliert.</translation>
    </message>
    <message>
        <source>Pipeline and tensor parallelism need the model&apos;s layers, not just a gradient size. Ring allreduce is shown instead.</source>
        <translation>Pipeline- und Tensor-Parallelität brauchen die Schichten des Modells, nicht nur eine Gradientengröße. Stattdessen wird Ring-Allreduce gezeigt.</translation>
    </message>
    <message>
        <source>A transformer needs ring allreduce, sharding, pipeline or tensor parallelism. Its own architecture is shown instead.</source>
        <translation>Ein Transformer braucht Ring-Allreduce, Sharding, Pipeline- oder Tensor-Parallelität. Stattdessen wird seine eigene Architektur gezeigt.</translation>
    </message>
    <message>
        <source>Layout (data × pipeline × tensor): %1 × %2 × %3.</source>
        <translation>Layout (Daten × Pipeline × Tensor): %1 × %2 × %3.</translation>
    </message>
    <message>
        <source>The global batch (%1 × %2) exceeds the %3 samples, so there is no epoch.</source>
        <translation>Der globale Batch (%1 × %2) übersteigt die %3 Samples, daher gibt es keine Epoche.</translation>
    </message>
    <message>
        <source>Adjusted: %1.</source>
        <translation>Angepasst: %1.</translation>
    </message>
    <message>
        <source>as many samples per epoch as synchronous SGD</source>
        <translation>so viele Samples pro Epoche wie synchrones SGD</translation>
    </message>
</context>
<context>
    <name>AnimatedRuns</name>
    <message>
        <source>The run changed within these steps, so they have no common result. Choose steps before or after the change.</source>
        <translation>Der Lauf wurde innerhalb dieser Schritte geändert, daher haben sie kein gemeinsames Ergebnis. Wählen Sie Schritte vor oder nach der Änderung.</translation>
    </message>
</context>
<context>
    <name>AnimationWriter</name>
    <message>
        <source>%1 could not be written: %2.</source>
        <translation>%1 konnte nicht geschrieben werden: %2.</translation>
    </message>
    <message>
        <source>ffmpeg timed out.</source>
        <translation>Zeitüberschreitung bei ffmpeg.</translation>
    </message>
    <message>
        <source>ffmpeg failed.</source>
        <translation>ffmpeg ist fehlgeschlagen.</translation>
    </message>
    <message>
        <source>ffmpeg could not write the file: %1</source>
        <translation>ffmpeg konnte die Datei nicht schreiben: %1</translation>
    </message>
    <message>
        <source>Exporting .%1 requires ffmpeg. Install it, or use .png to write one image per frame.</source>
        <translation>Der Export als .%1 erfordert ffmpeg. Installieren Sie es oder wählen Sie .png für ein Bild pro Frame.</translation>
    </message>
    <message>
        <source>Nothing to export: no messages were recorded for these steps.</source>
        <translation>Nichts zu exportieren: Für diese Schritte wurden keine Nachrichten aufgezeichnet.</translation>
    </message>
    <message>
        <source>%1: the file name must end with .mp4, .gif, .png or .pdf.</source>
        <translation>%1: Der Dateiname muss auf .mp4, .gif, .png oder .pdf enden.</translation>
    </message>
    <message>
        <source>Exporting .mp4 requires an ffmpeg with the encoder libx264 or libopenh264, and %1 has neither. Install one, or use .gif.</source>
        <translation>Der Export als .mp4 braucht ein ffmpeg mit dem Encoder libx264 oder libopenh264, und %1 hat keinen von beiden. Installieren Sie einen, oder verwenden Sie .gif.</translation>
    </message>
</context>
<context>
    <name>AnswerChart</name>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>%1, your answer: %2</source>
        <translation>%1, Ihre Antwort: %2</translation>
    </message>
    <message>
        <source>you</source>
        <translation>Sie</translation>
    </message>
    <message>
        <source>result</source>
        <translation>Ergebnis</translation>
    </message>
    <message>
        <source>%1, result: %2</source>
        <translation>%1, Ergebnis: %2</translation>
    </message>
    <message>
        <source>result ✓</source>
        <translation>Ergebnis ✓</translation>
    </message>
    <message>
        <source>simulated</source>
        <translation>simuliert</translation>
    </message>
    <message>
        <source>your answer</source>
        <translation>Ihre Antwort</translation>
    </message>
    <message>
        <source>run</source>
        <translation>Lauf</translation>
    </message>
</context>
<context>
    <name>AnswerFigure</name>
    <message>
        <source>run</source>
        <translation>Lauf</translation>
    </message>
    <message>
        <source>simulated</source>
        <translation>simuliert</translation>
    </message>
    <message>
        <source>your answer</source>
        <translation>Ihre Antwort</translation>
    </message>
    <message>
        <source>result</source>
        <translation>Ergebnis</translation>
    </message>
    <message>
        <source>From the lesson &quot;%1&quot;.</source>
        <translation>Aus der Lektion „%1“.</translation>
    </message>
    <message>
        <source>workers</source>
        <translation>Worker</translation>
    </message>
    <message>
        <source>the letters mark the answers to choose from</source>
        <translation>die Buchstaben bezeichnen die Antworten zur Auswahl</translation>
    </message>
</context>
<context>
    <name>ArchitectureOptions</name>
    <message>
        <source>no overlap</source>
        <translation>keine Überlappung</translation>
    </message>
    <message>
        <source>overlap within a step</source>
        <translation>Überlappung im Schritt</translation>
    </message>
    <message>
        <source>overlap across steps</source>
        <translation>Überlappung über Schritte</translation>
    </message>
    <message>
        <source>late gradients add up</source>
        <translation>verspätete addieren</translation>
    </message>
    <message>
        <source>keep the newest late one</source>
        <translation>neuesten behalten</translation>
    </message>
    <message>
        <source>drop late gradients</source>
        <translation>verspätete verwerfen</translation>
    </message>
    <message>
        <source>quorum of %1</source>
        <translation>Quorum von %1</translation>
    </message>
    <message>
        <source>ZeRO stage %1</source>
        <translation>ZeRO-Stufe %1</translation>
    </message>
    <message>
        <source>ring graph</source>
        <translation>Ring-Graph</translation>
    </message>
    <message>
        <source>gradient push</source>
        <translation>Gradient Push</translation>
    </message>
    <message>
        <source>%n rack</source>
        <translation>%n Rack</translation>
    </message>
    <message>
        <source>%n racks</source>
        <translation>%n Racks</translation>
    </message>
    <message>
        <source>%n replica</source>
        <translation>%n Replikat</translation>
    </message>
    <message>
        <source>%n replicas</source>
        <translation>%n Replikate</translation>
    </message>
    <message>
        <source>%n server</source>
        <translation>%n Server</translation>
    </message>
    <message>
        <source>%n servers</source>
        <translation>%n Server</translation>
    </message>
    <message>
        <source>period of %n step</source>
        <translation>Periode von %n Schritt</translation>
    </message>
    <message>
        <source>period of %n steps</source>
        <translation>Periode von %n Schritten</translation>
    </message>
    <message>
        <source>%n micro-batch</source>
        <translation>%n Mikro-Batch</translation>
    </message>
    <message>
        <source>%n micro-batches</source>
        <translation>%n Mikro-Batches</translation>
    </message>
</context>
<context>
    <name>AxisOverride</name>
    <message>
        <source>The axes of this chart are fixed. Select its steps instead.</source>
        <translation>Die Achsen dieses Diagramms sind fest. Stattdessen lassen sich seine Schritte wählen.</translation>
    </message>
    <message>
        <source>The %1 axis has categories, so it has no range or scale.</source>
        <translation>Die %1-Achse hat Kategorien und daher weder Bereich noch Skala.</translation>
    </message>
    <message>
        <source>Horizontal bars need a linear axis.</source>
        <translation>Waagerechte Balken brauchen eine lineare Achse.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a value of the %2 axis, which shows &quot;%3&quot;.</source>
        <translation>„%1“ ist kein Wert der %2-Achse, die „%3“ zeigt.</translation>
    </message>
    <message>
        <source>The minimum of the %1 axis must be less than its maximum.</source>
        <translation>Das Minimum der %1-Achse muss kleiner als ihr Maximum sein.</translation>
    </message>
    <message>
        <source>The range of a logarithmic %1 axis must be above zero.</source>
        <translation>Der Bereich einer logarithmischen %1-Achse muss über null liegen.</translation>
    </message>
    <message>
        <source>The %1 axis has no value above zero.</source>
        <translation>Die %1-Achse hat keinen Wert über null.</translation>
    </message>
    <message>
        <source>The ranges contain no data.</source>
        <translation>Die Bereiche enthalten keine Daten.</translation>
    </message>
    <message>
        <source>The %1 axis has values of zero or less, which a logarithmic scale cannot show. To omit them, give the axis a minimum above zero.</source>
        <translation>Die %1-Achse hat Werte von null oder weniger, die eine logarithmische Skala nicht zeigen kann. Ein Minimum über null lässt sie weg.</translation>
    </message>
    <message>
        <source>The range of the %1 axis contains no data. The values are from %2 to %3.</source>
        <translation>Der Bereich der %1-Achse enthält keine Daten. Die Werte reichen von %2 bis %3.</translation>
    </message>
    <message>
        <source>the %1 axis is logarithmic</source>
        <translation>die %1-Achse ist logarithmisch</translation>
    </message>
    <message>
        <source>bars are cut at the ends of the %1 axis</source>
        <translation>Balken sind an den Enden der %1-Achse abgeschnitten</translation>
    </message>
    <message>
        <source>values outside the range of the %1 axis are not shown</source>
        <translation>Werte außerhalb des Bereichs der %1-Achse sind nicht dargestellt</translation>
    </message>
    <message>
        <source>The %1 axis shows &quot;%2&quot;, which cannot be converted to %3. Change or remove the unit in the title.</source>
        <translation>Die %1-Achse zeigt „%2“, was sich nicht in %3 umrechnen lässt. Ändern oder entfernen Sie die Einheit im Titel.</translation>
    </message>
</context>
<context>
    <name>Baseline</name>
    <message>
        <source>%1 cannot have these settings, so it is not the baseline.</source>
        <translation>%1 ist mit diesen Einstellungen nicht möglich und daher nicht die Vergleichsbasis.</translation>
    </message>
    <message>
        <source>Undoing the last change alone gives no fair baseline.</source>
        <translation>Nur die letzte Änderung zurückzunehmen, ergibt keine faire Vergleichsbasis.</translation>
    </message>
    <message>
        <source>%1 (last change undone)</source>
        <translation>%1 (ohne die letzte Änderung)</translation>
    </message>
    <message>
        <source>no baseline (last change undone)</source>
        <translation>keine Vergleichsbasis (ohne die letzte Änderung)</translation>
    </message>
    <message>
        <source>always %1</source>
        <translation>immer %1</translation>
    </message>
    <message>
        <source>the synchronous server</source>
        <translation>der synchrone Server</translation>
    </message>
    <message>
        <source>gradients of %1</source>
        <translation>Gradienten von %1</translation>
    </message>
    <message>
        <source>All workers share one node, so they do not use the network.</source>
        <translation>Alle Worker teilen sich einen Knoten und nutzen das Netzwerk daher nicht.</translation>
    </message>
    <message>
        <source>The ZeRO-3 estimate is optimistic above %1 GPUs.</source>
        <translation>Über %1 GPUs ist die Schätzung für ZeRO-3 optimistisch.</translation>
    </message>
    <message>
        <source>Activations are recomputed to save memory.</source>
        <translation>Aktivierungen werden neu berechnet, um Speicher zu sparen.</translation>
    </message>
    <message>
        <source>All workers share one node.</source>
        <translation>Alle Worker teilen sich einen Knoten.</translation>
    </message>
    <message>
        <source>without emulation</source>
        <translation>ohne Emulation</translation>
    </message>
    <message>
        <source>no slowdown</source>
        <translation>keine Verlangsamung</translation>
    </message>
    <message>
        <source>Each GPU has its own link here. Summing within each node first would divide the server traffic by %1.</source>
        <translation>Hier hat jede GPU eine eigene Verbindung. Vorheriges Summieren in jedem Knoten würde den Serververkehr durch %1 teilen.</translation>
    </message>
    <message>
        <source>Ringside models %1 without overlap.</source>
        <translation>Ringside modelliert %1 ohne Überlappung.</translation>
    </message>
    <message>
        <source>Ringside models %1 without overlap, and with one network link per GPU instead of one per %2 GPUs.</source>
        <translation>Ringside modelliert %1 ohne Überlappung und mit einem Netzwerk-Link je GPU statt je %2 GPUs.</translation>
    </message>
    <message>
        <source>Ringside models %1 with one network link per GPU instead of one per %2 GPUs.</source>
        <translation>Ringside modelliert %1 mit einem Netzwerk-Link je GPU statt je %2 GPUs.</translation>
    </message>
    <message>
        <source>this setup</source>
        <translation>dieses Setup</translation>
    </message>
    <message>
        <source>the baseline</source>
        <translation>die Vergleichsbasis</translation>
    </message>
    <message>
        <source>The time for a batch of %1 is optimistic: it is scaled down from a batch of %2, but small batches use a GPU less efficiently.</source>
        <translation>Die Zeit für einen Batch von %1 ist optimistisch: Sie ist von %2 heruntergerechnet, doch kleine Batches lasten eine GPU schlechter aus.</translation>
    </message>
    <message>
        <source>Training is assumed to reach %1 of this network&apos;s rate.</source>
        <translation>Angenommen wird, dass das Training %1 der Rate dieses Netzes erreicht.</translation>
    </message>
    <message>
        <source>This also means %1 instead of %2.</source>
        <translation>Das bedeutet auch: %1 statt %2.</translation>
    </message>
    <message>
        <source>a batch of %1 per worker</source>
        <translation>ein Batch von %1 je Worker</translation>
    </message>
</context>
<context>
    <name>CalibrationText</name>
    <message>
        <source>the run itself</source>
        <translation>der Lauf selbst</translation>
    </message>
    <message>
        <source>this host, latest calibration, %1</source>
        <translation>dieser Rechner, neueste Kalibrierung, %1</translation>
    </message>
    <message>
        <source>calibration of this host, %1</source>
        <translation>Kalibrierung dieses Rechners, %1</translation>
    </message>
    <message>
        <source>single-worker run, %1</source>
        <translation>Lauf mit einem Worker, %1</translation>
    </message>
</context>
<context>
    <name>CapitalizesNouns</name>
    <message>
        <source>NOUNS_HAVE_CAPITALS</source>
        <extracomment>Not shown. Write &quot;yes&quot; if the language capitalizes its nouns.</extracomment>
        <translation>yes</translation>
    </message>
</context>
<context>
    <name>Catalog</name>
    <message>
        <source>Parameter server</source>
        <translation>Parameter-Server</translation>
    </message>
    <message>
        <source>Peer to peer</source>
        <translation>Peer-to-Peer</translation>
    </message>
    <message>
        <source>Every worker sends its whole gradient to all the others, and each updates its own copy of the weights.</source>
        <translation>Jeder Worker sendet seinen ganzen Gradienten an alle anderen, und jeder aktualisiert seine eigene Kopie der Gewichte.</translation>
    </message>
    <message>
        <source>Ring allreduce</source>
        <translation>Ring-Allreduce</translation>
    </message>
    <message>
        <source>ring</source>
        <translation>Ring</translation>
    </message>
    <message>
        <source>Recursive doubling</source>
        <translation>Rekursive Verdopplung</translation>
    </message>
    <message>
        <source>doubling</source>
        <translation>Verdopplung</translation>
    </message>
    <message>
        <source>Halving-doubling</source>
        <translation>Halbieren-Verdoppeln</translation>
    </message>
    <message>
        <source>halving</source>
        <translation>Halbieren</translation>
    </message>
    <message>
        <source>Eager, solo</source>
        <translation>Eager, Solo</translation>
    </message>
    <message>
        <source>solo</source>
        <translation>Solo</translation>
    </message>
    <message>
        <source>Eager, majority</source>
        <translation>Eager, Mehrheit</translation>
    </message>
    <message>
        <source>majority</source>
        <translation>Mehrheit</translation>
    </message>
    <message>
        <source>Eager, quorum</source>
        <translation>Eager, Quorum</translation>
    </message>
    <message>
        <source>quorum</source>
        <translation>Quorum</translation>
    </message>
    <message>
        <source>Asynchronous parameter server</source>
        <translation>Asynchroner Parameter-Server</translation>
    </message>
    <message>
        <source>Gossip</source>
        <translation>Gossip</translation>
    </message>
    <message>
        <source>gossip</source>
        <translation>Gossip</translation>
    </message>
    <message>
        <source>Local SGD</source>
        <translation>Lokales SGD</translation>
    </message>
    <message>
        <source>First run: four workers on a ring</source>
        <translation>Erster Lauf: vier Worker auf einem Ring</translation>
    </message>
    <message>
        <source>All of Fashion-MNIST, at full speed</source>
        <translation>Fashion-MNIST komplett, mit vollem Tempo</translation>
    </message>
    <message>
        <source>Eight workers, one busy server</source>
        <translation>Acht Worker, ein überlasteter Server</translation>
    </message>
    <message>
        <source>measured</source>
        <translation>gemessen</translation>
    </message>
    <message>
        <source>simulated</source>
        <translation>simuliert</translation>
    </message>
    <message>
        <source>emulated</source>
        <translation>emuliert</translation>
    </message>
    <message>
        <source>parameter server</source>
        <translation>Parameter-Server</translation>
    </message>
    <message>
        <source>peer to peer</source>
        <translation>Peer-to-Peer</translation>
    </message>
    <message>
        <source>Peer to peer, sharded</source>
        <translation>Peer-to-Peer, geteilt</translation>
    </message>
    <message>
        <source>peer, sharded</source>
        <translation>Peer, geteilt</translation>
    </message>
    <message>
        <source>asynchronous</source>
        <translation>asynchron</translation>
    </message>
    <message>
        <source>local SGD</source>
        <translation>lokales SGD</translation>
    </message>
    <message>
        <source>Fully sharded</source>
        <translation>Vollständig aufgeteilt</translation>
    </message>
    <message>
        <source>fully sharded</source>
        <translation>vollständig aufgeteilt</translation>
    </message>
    <message>
        <source>Double binary tree</source>
        <translation>Doppelter Binärbaum</translation>
    </message>
    <message>
        <source>tree</source>
        <translation>Baum</translation>
    </message>
    <message>
        <source>Hierarchical allreduce</source>
        <translation>Hierarchisches Allreduce</translation>
    </message>
    <message>
        <source>hierarchical</source>
        <translation>hierarchisch</translation>
    </message>
    <message>
        <source>A ring with one straggler</source>
        <translation>Ein Ring mit einem Straggler</translation>
    </message>
    <message>
        <source>A scaled-down version of the hyperplane regression in arXiv 1908.04207 (figure 10), with 8 workers and 2,048 samples per step. In each step, one random straggler is delayed by three quarters of the compute time, so synchronous steps take 1.75 times as long.</source>
        <translation>Eine verkleinerte Hyperebenen-Regression nach arXiv 1908.04207 (Abbildung 10) mit 8 Workern und 2.048 Samples pro Schritt. In jedem Schritt wird ein zufälliger Straggler um drei Viertel der Rechenzeit verzögert; synchrone Schritte dauern daher 1,75-mal so lange.</translation>
    </message>
    <message>
        <source>Adaptive quorum</source>
        <translation>Adaptives Quorum</translation>
    </message>
    <message>
        <source>All 60,000 Fashion-MNIST images at full resolution, at this machine&apos;s native speed and without emulation. The learning rate scales with the number of workers.</source>
        <translation>Alle 60.000 Bilder von Fashion-MNIST in voller Auflösung, mit dem vollen Tempo dieses Rechners und ohne Emulation. Die Lernrate skaliert mit der Anzahl der Worker.</translation>
    </message>
    <message>
        <source>Backup workers: use the first six of eight gradients</source>
        <translation>Backup-Worker: die ersten sechs von acht Gradienten</translation>
    </message>
    <message>
        <source>DiLoCo: one exchange per epoch</source>
        <translation>DiLoCo: ein Austausch pro Epoche</translation>
    </message>
    <message>
        <source>Each half of the gradient is reduced up its own tree and broadcast back down. An inner node of one tree is a leaf of the other.</source>
        <translation>Jede Hälfte des Gradienten wird in ihrem Baum reduziert und zurückverteilt. Ein innerer Knoten des einen Baums ist im anderen ein Blatt.</translation>
    </message>
    <message>
        <source>Each rack reduces its gradients over fast links, so only one chunk per worker crosses the slow links between racks.</source>
        <translation>Jedes Rack reduziert über schnelle Links; nur ein Chunk pro Worker geht über die langsamen Links zwischen den Racks.</translation>
    </message>
    <message>
        <source>Each worker reduces one chunk of the gradient and sends the result directly to all others.</source>
        <translation>Jeder Worker reduziert einen Chunk des Gradienten und sendet das Ergebnis direkt an alle anderen.</translation>
    </message>
    <message>
        <source>Each worker stores one shard of every layer, gathers a layer when it is needed and frees it afterwards, as in FSDP.</source>
        <translation>Jeder Worker hält einen Shard jeder Schicht, sammelt sie bei Bedarf und gibt sie danach frei, wie bei FSDP.</translation>
    </message>
    <message>
        <source>Each worker trains its own replica for several steps; then a ring allreduce averages the weights.</source>
        <translation>Jeder Worker trainiert sein Replikat mehrere Schritte lang; dann mittelt ein Ring-Allreduce die Gewichte.</translation>
    </message>
    <message>
        <source>Eager-SGD proceeds with the gradients that are ready and applies the others later. The more compute times vary, the more gradients are stale. Does accuracy suffer?</source>
        <translation>Eager-SGD fährt mit den fertigen Gradienten fort und wendet die übrigen später an. Je stärker die Rechenzeiten streuen, desto mehr Gradienten sind veraltet. Leidet die Genauigkeit?</translation>
    </message>
    <message>
        <source>Eager-SGD, majority: delay grows with rank</source>
        <translation>Eager-SGD, Mehrheit: Verzögerung wächst mit dem Rang</translation>
    </message>
    <message>
        <source>Eager-SGD, majority: rotating delays</source>
        <translation>Eager-SGD, Mehrheit: rotierende Verzögerungen</translation>
    </message>
    <message>
        <source>Eager-SGD, majority: variable-length videos</source>
        <translation>Eager-SGD, Mehrheit: Videos variabler Länge</translation>
    </message>
    <message>
        <source>Eager-SGD, solo: a permanent straggler</source>
        <translation>Eager-SGD, Solo: ein dauerhafter Straggler</translation>
    </message>
    <message>
        <source>Eager-SGD, solo: light imbalance</source>
        <translation>Eager-SGD, Solo: leicht ungleiche Last</translation>
    </message>
    <message>
        <source>Eager-SGD, solo: one random straggler in eight</source>
        <translation>Eager-SGD, Solo: ein zufälliger Straggler unter acht</translation>
    </message>
    <message>
        <source>Eight workers share one parameter server over 100 Mbit/s links. Its link carries eight pushes and eight pulls per step, so the workers spend most of their time waiting for it.</source>
        <translation>Acht Worker teilen sich einen Parameter-Server über Links mit 100 Mbit/s. Sein Link überträgt pro Schritt acht Pushes und acht Pulls, daher warten die Worker die meiste Zeit auf ihn.</translation>
    </message>
    <message>
        <source>Fully sharded (ZeRO-3, FSDP)</source>
        <translation>Fully Sharded (ZeRO-3, FSDP)</translation>
    </message>
    <message>
        <source>Gossip SGD on three 2D spirals</source>
        <translation>Gossip-SGD auf drei 2D-Spiralen</translation>
    </message>
    <message>
        <source>Gradient chunks pass around a ring twice: reduce-scatter sums them, and allgather distributes the sums.</source>
        <translation>Chunks laufen zweimal um den Ring: Reduce-Scatter summiert sie, Allgather verteilt die Summen.</translation>
    </message>
    <message>
        <source>Hyperplane regression with a random straggler</source>
        <translation>Hyperebenen-Regression mit zufälligem Straggler</translation>
    </message>
    <message>
        <source>Non-IID partition with one straggler</source>
        <translation>Non-IID-Partition mit einem Straggler</translation>
    </message>
    <message>
        <source>One parameter server (arXiv 1909.02061)</source>
        <translation>Ein Parameter-Server (arXiv 1909.02061)</translation>
    </message>
    <message>
        <source>Overlap with the next forward pass</source>
        <translation>Überlappung mit dem nächsten Forward-Pass</translation>
    </message>
    <message>
        <source>Six workers on a ring. Worker 3 is a straggler with twice the compute time, and every synchronous step waits for it.</source>
        <translation>Sechs Worker im Ring. Worker 3 ist ein Straggler mit doppelter Rechenzeit, und jeder synchrone Schritt wartet auf ihn.</translation>
    </message>
    <message>
        <source>Small gradients on a double binary tree</source>
        <translation>Kleine Gradienten im doppelten Binärbaum</translation>
    </message>
    <message>
        <source>The allreduce starts when a quorum of workers is ready. The others contribute stale gradients or zeros.</source>
        <translation>Das Allreduce startet, wenn ein Quorum bereit ist. Die anderen tragen veraltete Gradienten oder Nullen bei.</translation>
    </message>
    <message>
        <source>The first worker to finish starts the allreduce. The others contribute stale gradients or zeros.</source>
        <translation>Der erste fertige Worker startet das Allreduce. Die anderen tragen veraltete Gradienten oder Nullen bei.</translation>
    </message>
    <message>
        <source>The server applies each gradient on arrival and returns its latest weights, so workers do not wait for stragglers.</source>
        <translation>Der Server wendet jeden Gradienten sofort an und liefert seine neuesten Gewichte; niemand wartet auf Straggler.</translation>
    </message>
    <message>
        <source>Top-k compression with error feedback</source>
        <translation>Top-k-Kompression mit Error Feedback</translation>
    </message>
    <message>
        <source>Two racks with a slow uplink</source>
        <translation>Zwei Racks mit langsamem Uplink</translation>
    </message>
    <message>
        <source>When compute times vary like video lengths, how much time does waiting for all workers cost, and how much accuracy does it gain?</source>
        <translation>Wenn Rechenzeiten wie Videolängen streuen: Wie viel Zeit kostet das Warten auf alle Worker, und wie viel Genauigkeit bringt es?</translation>
    </message>
    <message>
        <source>Workers pull the weights from the servers and push their gradients back. Each server updates its shard when all gradients have arrived.</source>
        <translation>Worker holen die Gewichte von den Servern und senden ihre Gradienten zurück. Jeder Server aktualisiert seinen Shard, sobald alle Gradienten da sind.</translation>
    </message>
    <message>
        <source>Your LAN, without emulation</source>
        <translation>Ihr LAN, ohne Emulation</translation>
    </message>
    <message>
        <source>Each step uses the first six of eight gradients to arrive and drops the last two. With widely varying compute times, training takes 17.8 s, while a synchronous ring needs 25.2 s, at the same accuracy (five seeds). A permanent straggler would never contribute. arXiv 1604.00981.</source>
        <translation>Jeder Schritt verwendet die ersten sechs von acht Gradienten und verwirft die der zwei Backup-Worker. Streuen die Rechenzeiten stark, dauert das Training 17,8 s statt 25,2 s im Ring, bei gleicher Genauigkeit (fünf Seeds). Ein dauerhafter Straggler würde nie beitragen. arXiv 1604.00981.</translation>
    </message>
    <message>
        <source>Eight workers in two racks exchange 872 kB gradients at 1 Gbit/s within a rack and over one 100 Mbit/s uplink. On a flat ring every chunk crosses the uplink, and an allreduce takes 122 ms. Hierarchical allreduce reduces within each rack first and takes 81 ms. Select the ring to compare. The gain is largest with one uplink per worker (turn off &quot;Shared uplink&quot;): 29 ms.</source>
        <translation>Acht Worker in zwei Racks tauschen Gradienten von 872 kB aus, mit 1 Gbit/s im Rack und einem Uplink von 100 Mbit/s. Im flachen Ring quert jeder Chunk den Uplink; ein Allreduce dauert 122 ms. Hierarchisches Allreduce reduziert zuerst im Rack und braucht 81 ms. Wählen Sie zum Vergleich den Ring. Am größten ist der Gewinn mit einem Uplink pro Worker („Gemeinsamer Uplink“ aus): 29 ms.</translation>
    </message>
    <message>
        <source>Models the CIFAR-10 experiment of arXiv 1908.04207 (figure 12): the 8 workers have delays of 50 to 400 ms, rotating by one worker per step. As published, majority eager-SGD is 1.29 times as fast as synchronous SGD, and accuracy falls from 92.6 % to 90.0 %. Solo is 3.15 times as fast but reaches only 58.0 %. Here all times are divided by five.</source>
        <translation>Bildet das CIFAR-10-Experiment aus arXiv 1908.04207 (Abbildung 12) nach: Die 8 Worker haben Verzögerungen von 50 bis 400 ms, die pro Schritt um einen Worker rotieren. Laut Artikel ist Mehrheits-Eager-SGD 1,29-mal so schnell wie synchrones SGD; die Genauigkeit fällt von 92,6 % auf 90,0 %. Solo ist 3,15-mal so schnell, erreicht aber nur 58,0 %. Hier sind alle Zeiten durch fünf geteilt.</translation>
    </message>
    <message>
        <source>Models the ImageNet experiment of arXiv 1908.04207 (figure 11), where 4 of 64 workers are delayed per step. Here 8 workers have short slow phases, giving 0.5 stragglers per step on average. The 40 ms compute time varies by ±1 % to avoid ties. Published result: solo eager-SGD is 1.25 to 1.29 times as fast, at 75.2 % instead of 75.7 % accuracy, with models synchronized every 10 epochs.</source>
        <translation>Bildet das ImageNet-Experiment aus arXiv 1908.04207 (Abbildung 11) nach, in dem pro Schritt 4 von 64 Workern verzögert sind. Hier haben 8 Worker kurze langsame Phasen, im Mittel 0,5 Straggler pro Schritt. Die Rechenzeit beträgt 40 ms ±1 %, um Gleichstände zu vermeiden. Publiziert: Solo-Eager-SGD ist 1,25- bis 1,29-mal so schnell, bei 75,2 % statt 75,7 % Genauigkeit und Modellsynchronisation alle 10 Epochen.</translation>
    </message>
    <message>
        <source>Models the hyperplane regression of arXiv 1908.04207 (figure 10): in each step, one random worker of 8 is delayed by three quarters of a step. The published speedup of solo eager-SGD over synchronous SGD is 1.75. This version is reduced from 8,192 to 256 dimensions, with all times divided by five.</source>
        <translation>Bildet die Hyperebenen-Regression aus arXiv 1908.04207 (Abbildung 10) nach: In jedem Schritt wird ein zufälliger von 8 Workern um drei Viertel eines Schritts verzögert. Publizierter Speedup von Solo-Eager-SGD gegenüber synchronem SGD: 1,75. Von 8.192 auf 256 Dimensionen verkleinert, alle Zeiten durch fünf geteilt.</translation>
    </message>
    <message>
        <source>Models the microbenchmark of arXiv 1908.04207 (figures 8 and 9): worker i is delayed by i time units, with a barrier after each round. With P workers, synchronous allreduce has 3P/(P+1) times the mean latency of majority allreduce: 2.67 here. On average 4.5 workers are ready when a round starts.</source>
        <translation>Bildet den Mikrobenchmark aus arXiv 1908.04207 (Abbildungen 8 und 9) nach: Worker i wird um i Zeiteinheiten verzögert, mit Barriere nach jeder Runde. Bei P Workern hat synchrones Allreduce die 3P/(P+1)-fache mittlere Latenz des Mehrheits-Allreduce, hier 2,67. Im Mittel sind zu Rundenbeginn 4,5 Worker bereit.</translation>
    </message>
    <message>
        <source>Workers train locally for 25 steps (one epoch). An outer optimizer then applies their mean weight change. This sends 25 times less data than ring allreduce. Accuracy is 81.5 % (five seeds), the same as ring allreduce with momentum. To simply average the weights instead, clear &quot;Outer learning rate&quot;. See arXiv 2311.08105.</source>
        <translation>Die Worker trainieren 25 Schritte (eine Epoche) lokal. Dann wendet ein äußerer Optimierer ihre mittlere Gewichtsänderung an. Das sendet 25-mal weniger Daten als Ring-Allreduce. Die Genauigkeit ist 81,5 % (fünf Seeds), wie bei Ring-Allreduce mit Momentum. Um die Gewichte nur zu mitteln, leeren Sie „Äußere Lernrate“. Siehe arXiv 2311.08105.</translation>
    </message>
    <message>
        <source>A randomly chosen worker starts the allreduce once its gradient is ready. On average, half the others are ready by then.</source>
        <translation>Ein zufällig gewählter Worker startet das Allreduce, wenn er fertig ist. Im Mittel ist dann die Hälfte der anderen bereit.</translation>
    </message>
    <message>
        <source>Pairs of workers exchange full-size partial sums, first 1 rank apart, then 2, 4 and so on.</source>
        <translation>Worker tauschen paarweise Teilsummen in voller Größe, erst im Rangabstand 1, dann 2, 4 und so weiter.</translation>
    </message>
    <message>
        <source>Pairs of workers exchange half as much data in each reduce-scatter hop, then twice as much in each allgather hop.</source>
        <translation>Worker-Paare halbieren die Datenmenge mit jedem Hop des Reduce-Scatter und verdoppeln sie beim Allgather.</translation>
    </message>
    <message>
        <source>Classifies 2,000 points on three 2D spirals. Four workers average their weights only with their neighbours, so the replicas differ slightly but agree in the end.</source>
        <translation>Klassifiziert 2.000 2D-Punkte auf drei Spiralen. Vier Worker mitteln ihre Gewichte nur mit ihren Nachbarn; die Repliken weichen leicht ab, stimmen am Ende aber überein.</translation>
    </message>
    <message>
        <source>Data is split by class, one of eight workers is four times slower, and late gradients are dropped. If rounds wait for only seven workers, the straggler&apos;s classes are never learnt: 68 % accuracy. Waiting for it once it misses four rounds gives 76 % in 18.5 s; a ring takes 32 s (five seeds each). Set &quot;Max. misses&quot; (a Ringside extension) to 0 to never wait for it.</source>
        <translation>Die Daten sind nach Klassen partitioniert, einer von acht Workern ist viermal langsamer, und verspätete Gradienten werden verworfen. Warten Runden nur auf sieben Worker, bleiben die Klassen des Stragglers ungelernt: 68 % Genauigkeit. Eine volle Runde nach vier verpassten ergibt 76 % in 18,5 s; ein Ring braucht 32 s (je fünf Seeds). Zum Vergleich „Max. verpasst“ auf 0 setzen. Diese Grenze ist eine Ringside-Erweiterung.</translation>
    </message>
    <message>
        <source>Each half of the gradient is reduced and broadcast on its own tree: 6 hops for 8 workers, against 14 on a ring. So trees win for small gradients: a 27 kB allreduce takes 1.45 ms instead of 1.77 ms. Above 45 kB the ring is faster, as its messages are smaller. Inner nodes of one tree are leaves of the other, which balances the load.</source>
        <translation>Jede Hälfte des Gradienten wird in einem eigenen Baum reduziert und verteilt: 6 Hops bei 8 Workern, im Ring 14. Bäume gewinnen daher bei kleinen Gradienten: Diese 27 kB brauchen 1,45 ms statt 1,77 ms. Ab 45 kB ist der Ring mit seinen kleineren Nachrichten schneller. Innere Knoten des einen Baums sind Blätter des anderen; das gleicht die Last aus.</translation>
    </message>
    <message>
        <source>Four workers train a small network on downscaled Fashion-MNIST. Slow links (100 Mbit/s) and 20 ms of compute per step let you watch the ring allreduce. Takes about 30 s.</source>
        <translation>Vier Worker trainieren ein kleines Netz auf verkleinertem Fashion-MNIST. Mit Links von 100 Mbit/s und 20 ms Rechenzeit pro Schritt lässt sich das Ring-Allreduce verfolgen. Dauer: etwa 30 s.</translation>
    </message>
    <message>
        <source>No emulation: on several machines, gradients travel over the real network, which is measured before the run. On a single machine, transfers run at full local speed.</source>
        <translation>Keine Emulation: Bei mehreren Rechnern laufen die Gradienten über das echte Netz, das vor dem Lauf gemessen wird. Auf einem einzelnen Rechner gilt dessen eigenes Tempo.</translation>
    </message>
    <message>
        <source>The first layer&apos;s gradient is ready last, but the next forward pass needs it first. Here the first layers have priority, and each layer starts the next step once its allreduce finishes: 177 ms per step. A step takes 213 ms without priority (&quot;Send order&quot;), 217 ms with &quot;Overlap&quot; only within a step, and 299 ms with no overlap. Final weights match up to rounding. There is no gain if the first layer holds nearly all weights, as in a 784-256-64-10 MLP. arXiv 1905.03960.</source>
        <translation>Der Gradient der ersten Schicht ist zuletzt fertig, wird im nächsten Forward-Pass aber zuerst gebraucht. Hier haben die ersten Schichten Vorrang, und jede Schicht beginnt den nächsten Schritt direkt nach ihrem Allreduce: 177 ms pro Schritt. Ohne Vorrang („Sendefolge“) sind es 213 ms, mit „Überlappung“ im Schritt 217 ms, ohne Überlappung 299 ms. Die Gewichte sind bis auf Rundung gleich. Kein Gewinn, wenn die erste Schicht fast alle Gewichte hat, wie bei 784-256-64-10. arXiv 1905.03960.</translation>
    </message>
    <message>
        <source>The quorum (how many workers a round waits for) adapts, a Ringside extension. It falls when workers wait over 25 % of the time. If a worker misses eight rounds in a row, the quorum rises and one round waits for everyone. Starting at 1, 4 or 8, it settles near 5. Training reaches 76 % accuracy in 16 to 17 s (five seeds each); a ring takes 25 s.</source>
        <translation>Das Quorum (auf wie viele Worker eine Runde wartet) passt sich an, eine Ringside-Erweiterung. Es sinkt, wenn Worker über 25 % der Zeit warten. Verpasst einer acht Runden in Folge, steigt es, und eine Runde wartet auf alle. Von 1, 4 oder 8 aus endet es nahe 5. Das Training erreicht 76 % Genauigkeit in 16 bis 17 s (je fünf Seeds); ein Ring braucht 25 s.</translation>
    </message>
    <message>
        <source>Workers send the largest 1 % of gradient entries, cutting traffic per step from 1.75 to 0.14 × gradient size. The rest is added to the next gradient, so accuracy stays at 76.5 % (five seeds). Without &quot;Error feedback&quot; it falls to 68.9 %. Compressed gradients cannot be summed in transit, so the ring uses allgather. Error feedback: arXiv 1901.09847.</source>
        <translation>Jeder Worker sendet das größte 1 % seiner Gradienteneinträge: 0,14 × statt 1,75 × Gradientengröße pro Schritt. Das Residuum wird zum nächsten Gradienten addiert, die Genauigkeit bleibt bei 76,5 % (fünf Seeds). Ohne „Error Feedback“ fällt sie auf 68,9 %. Komprimierte Gradienten lassen sich unterwegs nicht summieren, daher nutzt der Ring Allgather. Error Feedback: arXiv 1901.09847.</translation>
    </message>
    <message>
        <source>A timing study on 8 nodes with 8 GPUs each: steps are simulated from published sizes and times, and nothing is trained. What if compares it with other networks and worker counts.</source>
        <translation>Eine Zeitstudie mit 8 Knoten zu je 8 GPUs: Die Schritte werden aus veröffentlichten Größen und Zeiten simuliert, trainiert wird nichts. „Was wäre, wenn“ vergleicht sie mit anderen Netzen und Worker-Zahlen.</translation>
    </message>
    <message>
        <source>BERT-large on 64 GPUs (timing study)</source>
        <translation>BERT-large auf 64 GPUs (Zeitstudie)</translation>
    </message>
    <message>
        <source>Bandwidth (12 GB/s) and latency are the values of NCCL&apos;s cost model, not measurements (github.com/NVIDIA/nccl, src/graph).</source>
        <translation>Bandbreite (12 GB/s) und Latenz stammen aus dem Kostenmodell von NCCL, nicht aus Messungen (github.com/NVIDIA/nccl, src/graph).</translation>
    </message>
    <message>
        <source>Bandwidth: 94.1 % of the line rate, as TCP carries 1448 of a frame&apos;s 1538 bytes (wiki.td-er.nl, Ethernet payload datarates). Above 10 Gbit/s, TCP often achieves less. Latency: inferred from allreduce times at 40 Gbit/s (github.com/pytorch/gloo), assumed for other rates.</source>
        <translation>Bandbreite: 94,1 % der Leitungsrate, da TCP 1448 der 1538 Bytes eines Frames nutzt (wiki.td-er.nl, Ethernet payload datarates). Über 10 Gbit/s erreicht TCP oft weniger. Latenz: aus Allreduce-Zeiten bei 40 Gbit/s abgeleitet (github.com/pytorch/gloo), für andere Raten angenommen.</translation>
    </message>
    <message>
        <source>Bandwidth: NCCL reached 5.21 GB/s over TCP with 16 MiB buffers (github.com/NVIDIA/nccl/issues/450). Latency: assumed to be that of 40 Gbit/s Ethernet.</source>
        <translation>Bandbreite: NCCL erreichte über TCP 5,21 GB/s mit Puffern von 16 MiB (github.com/NVIDIA/nccl/issues/450). Latenz: wie bei Ethernet mit 40 Gbit/s angenommen.</translation>
    </message>
    <message>
        <source>Bandwidth: NCCL reached 96 GB/s with four adapters per node, or 24 GB/s each (github.com/NVIDIA/nccl-tests/issues/119). Latency: assumed from NCCL&apos;s cost model.</source>
        <translation>Bandbreite: NCCL erreichte 96 GB/s mit vier Adaptern pro Knoten, also je 24 GB/s (github.com/NVIDIA/nccl-tests/issues/119). Latenz: nach dem Kostenmodell von NCCL angenommen.</translation>
    </message>
    <message>
        <source>Bandwidth: NCCL reaches 230 GB/s (github.com/NVIDIA/nccl-tests/issues/149). Latency: assumed from NCCL&apos;s cost model.</source>
        <translation>Bandbreite: NCCL erreicht 230 GB/s (github.com/NVIDIA/nccl-tests/issues/149). Latenz: nach dem Kostenmodell von NCCL angenommen.</translation>
    </message>
    <message>
        <source>Bandwidth: NCCL&apos;s ring reaches 370 GB/s (github.com/NVIDIA/nccl-tests/issues/212). Latency: assumed from NCCL&apos;s cost model.</source>
        <translation>Bandbreite: Der Ring von NCCL erreicht 370 GB/s (github.com/NVIDIA/nccl-tests/issues/212). Latenz: nach dem Kostenmodell von NCCL angenommen.</translation>
    </message>
    <message>
        <source>GPT-2 on 64 GPUs (timing study)</source>
        <translation>GPT-2 auf 64 GPUs (Zeitstudie)</translation>
    </message>
    <message>
        <source>MPT-7B on 64 GPUs (timing study)</source>
        <translation>MPT-7B auf 64 GPUs (Zeitstudie)</translation>
    </message>
    <message>
        <source>Parameters and compute: 580 sequences/s of 128 tokens on one A100, mixed precision, batch 256 (github.com/NVIDIA/DeepLearningExamples). The data set size and equal buckets are assumed.</source>
        <translation>Parameter und Rechenzeit: 580 Sequenzen/s zu 128 Tokens auf einer A100, Mixed Precision, Batchgröße 256 (github.com/NVIDIA/DeepLearningExamples). Die Datensatzgröße und gleich große Buckets sind Annahmen.</translation>
    </message>
    <message>
        <source>Parameters, 10,643 tokens/s per H100 (bfloat16, 6 sequences of 2048 tokens) and 134 billion training tokens: github.com/mosaicml/llm-foundry. The compute time includes FSDP communication between 8 GPUs. Equal buckets are assumed.</source>
        <translation>Parameter, 10.643 Tokens/s pro H100 (bfloat16, 6 Sequenzen zu 2048 Tokens) und 134 Milliarden Trainings-Tokens: github.com/mosaicml/llm-foundry. Die Rechenzeit enthält die FSDP-Kommunikation zwischen 8 GPUs. Gleich große Buckets sind eine Annahme.</translation>
    </message>
    <message>
        <source>Parameters, 135 ms per step and OpenWebText&apos;s 9.04 billion tokens: github.com/karpathy/nanoGPT. One A100 and 12 sequences of 1024 tokens are inferred from its configuration. Equal buckets are assumed.</source>
        <translation>Parameter, 135 ms pro Schritt und die 9,04 Milliarden Tokens von OpenWebText: github.com/karpathy/nanoGPT. Eine A100 und 12 Sequenzen zu 1024 Tokens sind aus der Konfiguration abgeleitet. Gleich große Buckets sind eine Annahme.</translation>
    </message>
    <message>
        <source>Parameters: torchvision. Compute: 154 images/s on one P100, batch 64 (github.com/tensorflow/tensorflow, benchmarks of 2017). Data: ImageNet (github.com/tensorflow/models). Equal buckets are assumed.</source>
        <translation>Parameter: torchvision. Rechenzeit: 154 Bilder/s auf einer P100, Batchgröße 64 (github.com/tensorflow/tensorflow, Benchmarks von 2017). Daten: ImageNet (github.com/tensorflow/models). Gleich große Buckets sind eine Annahme.</translation>
    </message>
    <message>
        <source>Parameters: torchvision. Compute: 362.44 images/s on one V100, float32, batch 128 (github.com/Oneflow-Inc/DLPerf). Data: ImageNet (github.com/tensorflow/models). Equal buckets are assumed.</source>
        <translation>Parameter: torchvision. Rechenzeit: 362,44 Bilder/s auf einer V100, float32, Batchgröße 128 (github.com/Oneflow-Inc/DLPerf). Daten: ImageNet (github.com/tensorflow/models). Gleich große Buckets sind eine Annahme.</translation>
    </message>
    <message>
        <source>ResNet-50 on 64 GPUs (timing study)</source>
        <translation>ResNet-50 auf 64 GPUs (Zeitstudie)</translation>
    </message>
    <message>
        <source>VGG-16 on 64 GPUs (timing study)</source>
        <translation>VGG-16 auf 64 GPUs (Zeitstudie)</translation>
    </message>
    <message>
        <source>Adam keeps two values per weight, so a replica needs 16 bytes per parameter. With ZeRO stage 2, each of eight workers keeps all weights but only an eighth of the gradients and optimizer state: 5.5 bytes per parameter. Try stages 1 and 3. arXiv 1910.02054.</source>
        <translation>Adam speichert zwei Werte pro Gewicht; ein Replikat braucht daher 16 Bytes pro Parameter. Mit ZeRO-Stufe 2 behält jeder der acht Worker alle Gewichte, aber nur ein Achtel der Gradienten und des Optimiererzustands: 5,5 Bytes pro Parameter. Probieren Sie die Stufen 1 und 3. arXiv 1910.02054.</translation>
    </message>
    <message>
        <source>Adam with ZeRO stage 2</source>
        <translation>Adam mit ZeRO-Stufe 2</translation>
    </message>
    <message>
        <source>Data, pipeline and tensor parallelism combined</source>
        <translation>Daten-, Pipeline- und Tensor-Parallelität kombiniert</translation>
    </message>
    <message>
        <source>Each of four workers holds a quarter of every layer. A step needs seven allreduces of activations or their gradients, and no computation overlaps them. Try a faster network. arXiv 1909.08053.</source>
        <translation>Jeder der vier Worker hält ein Viertel jeder Schicht. Ein Schritt braucht sieben Allreduces von Aktivierungen oder deren Gradienten, und keine Berechnung überlappt sie. Probieren Sie ein schnelleres Netzwerk. arXiv 1909.08053.</translation>
    </message>
    <message>
        <source>Each worker holds a slice of every layer, as in Megatron-LM. Each pair of layers needs an allreduce in both passes.</source>
        <translation>Jeder Worker hält einen Teil jeder Schicht, wie in Megatron-LM. Jedes Schichtpaar braucht in beiden Durchläufen ein Allreduce.</translation>
    </message>
    <message>
        <source>Each worker holds consecutive layers. Micro-batches flow forward through the stages, and their gradients flow back.</source>
        <translation>Jeder Worker hält aufeinanderfolgende Schichten. Mikro-Batches laufen vorwärts durch die Stufen, ihre Gradienten zurück.</translation>
    </message>
    <message>
        <source>Eight layers run on four stages, and each batch is split into eight micro-batches. The stages idle while the pipeline fills and drains: the bubble. Try the other schedules and more micro-batches. Every layer takes the same time, as in the textbook diagrams. arXiv 2104.04473.</source>
        <translation>Acht Schichten laufen auf vier Stufen, und jeder Batch wird in acht Mikro-Batches geteilt. Während sich die Pipeline füllt und leert, sind Stufen untätig: die Blase. Probieren Sie die anderen Schedules und mehr Mikro-Batches. Jede Schicht braucht gleich lange, wie in den Lehrbuchdiagrammen. arXiv 2104.04473.</translation>
    </message>
    <message>
        <source>Eight workers form two replicas, each with two pipeline stages of two tensor ranks. Each stage fills one rack, so the allreduces use fast links, and only the pipeline&apos;s activations and gradients cross the slow uplink. arXiv 2104.04473.</source>
        <translation>Acht Worker bilden zwei Replikate mit je zwei Pipeline-Stufen aus zwei Tensor-Rängen. Jede Stufe füllt ein Rack: Die Allreduces nutzen schnelle Verbindungen, und nur die Aktivierungen und Gradienten der Pipeline laufen über den langsamen Uplink. arXiv 2104.04473.</translation>
    </message>
    <message>
        <source>Pipeline parallelism</source>
        <translation>Pipeline-Parallelität</translation>
    </message>
    <message>
        <source>Pipeline parallelism: four stages, 1F1B</source>
        <translation>Pipeline-Parallelität: vier Stufen, 1F1B</translation>
    </message>
    <message>
        <source>Tensor parallelism</source>
        <translation>Tensor-Parallelität</translation>
    </message>
    <message>
        <source>Tensor parallelism on four workers</source>
        <translation>Tensor-Parallelität mit vier Workern</translation>
    </message>
    <message>
        <source>pipeline</source>
        <translation>Pipeline</translation>
    </message>
    <message>
        <source>tensor</source>
        <translation>Tensor</translation>
    </message>
    <message>
        <source>The hyperplane regression of arXiv 1908.04207: in each step, one random worker of eight is delayed. As in the paper, every run has 768 steps, so eager-SGD processes fewer samples. The hyperplane has 256 dimensions instead of 8,192.</source>
        <translation>Die Hyperebenen-Regression aus arXiv 1908.04207: In jedem Schritt wird ein zufälliger von acht Workern verzögert. Wie im Artikel hat jeder Lauf 768 Schritte, daher verarbeitet Eager-SGD weniger Samples. Die Hyperebene hat 256 statt 8.192 Dimensionen.</translation>
    </message>
    <message>
        <source>The model, batch size and plain SGD of arXiv 1909.02061. Its bandwidth and compute time are unknown; with these, one server spends as long communicating as computing at five workers. The learning rate is 1, because the published 0.0014 reaches only 16 % accuracy in two epochs; it does not affect the times.</source>
        <translation>Modell, Batchgröße und einfaches SGD aus arXiv 1909.02061. Bandbreite und Rechenzeit des Artikels sind unbekannt; mit diesen Werten dauert die Kommunikation bei einem Server und fünf Workern so lange wie das Rechnen. Die Lernrate ist 1, weil die publizierte 0,0014 in zwei Epochen nur 16 % Genauigkeit erreicht; auf die Zeiten wirkt sie nicht.</translation>
    </message>
    <message>
        <source>Eight equal layers are sharded across eight workers. Each worker allgathers a layer when needed and then frees it (ZeRO-3, FSDP). Peak memory per worker is 0.61 × model size, against 3 × on a ring (weights, gradient, momentum). Workers send 1.44 times as much data, but overlap it with computation: a step is 11 % faster than on a ring without overlap, and 9 % slower than on a ring with it. With &quot;Overlap&quot; off, peak memory falls to 0.49 × model size. arXiv 1910.02054.</source>
        <translation>Acht gleiche Schichten sind auf acht Worker verteilt. Jeder holt eine Schicht bei Bedarf per Allgather und gibt sie wieder frei (ZeRO-3, FSDP). Er braucht höchstens 0,61 × Modellgröße an Speicher, im Ring 3 × (Gewichte, Gradient, Momentum). Er sendet 1,44-mal so viel, aber während er rechnet: Ein Schritt ist 11 % schneller als im Ring ohne Überlappung und 9 % langsamer als im Ring mit ihr. Ohne „Überlappung“ sinkt der Speicher auf 0,49 × Modellgröße. arXiv 1910.02054.</translation>
    </message>
    <message>
        <source>A timing study: memory and step time are estimated from the shape of the model, and nothing is trained. The Layouts page of What if compares all ways to split it.</source>
        <translation>Eine Zeitstudie: Speicher und Schrittzeit werden aus den Abmessungen des Modells geschätzt, trainiert wird nichts. Die Seite Layouts vergleicht alle Aufteilungen.</translation>
    </message>
    <message>
        <source>Bandwidth: twice that of PCIe 3.0. Latency: assumed to be the same.</source>
        <translation>Bandbreite: das Doppelte von PCIe 3.0. Latenz: als gleich angenommen.</translation>
    </message>
    <message>
        <source>Dense 16-bit FLOP/s, memory and bandwidth: nominal values (github.com/stas00/ml-engineering, resellers). The efficiencies are assumed to be those of the H100.</source>
        <translation>FLOP/s (16 Bit, dicht), Speicher und Bandbreite: Nennwerte (github.com/stas00/ml-engineering, Händler). Als Effizienzen sind die der H100 angenommen.</translation>
    </message>
    <message>
        <source>Dense 16-bit FLOP/s, memory and bandwidth: nominal values of the SXM module (github.com/stas00/ml-engineering, glennklockwood.com). The efficiencies were fitted to published training runs.</source>
        <translation>FLOP/s (16 Bit, dicht), Speicher und Bandbreite: Nennwerte des SXM-Moduls (github.com/stas00/ml-engineering, glennklockwood.com). Die Effizienzen wurden an veröffentlichte Trainingsläufe angepasst.</translation>
    </message>
    <message>
        <source>Eight adapters per node, as is usual with H100 (github.com/stas00/ml-engineering). The payload fraction and the latency are assumed to be those of the slower InfiniBand presets.</source>
        <translation>Acht Adapter pro Knoten, wie bei der H100 üblich (github.com/stas00/ml-engineering). Als Nutzdatenanteil und Latenz sind die der langsameren InfiniBand-Voreinstellungen angenommen.</translation>
    </message>
    <message>
        <source>GPT-2 layer by layer on 8 A100</source>
        <translation>GPT-2 Schicht für Schicht auf 8 A100</translation>
    </message>
    <message>
        <source>Llama 3 70B on 256 H100</source>
        <translation>Llama 3 70B auf 256 H100</translation>
    </message>
    <message>
        <source>Llama 3 8B on 64 H100</source>
        <translation>Llama 3 8B auf 64 H100</translation>
    </message>
    <message>
        <source>MPT-7B layer by layer on 64 H100</source>
        <translation>MPT-7B Schicht für Schicht auf 64 H100</translation>
    </message>
    <message>
        <source>Shape: the 7B benchmark model of github.com/mosaicml/llm-foundry. Sequences of 2,048 tokens.</source>
        <translation>Abmessungen: das 7B-Benchmarkmodell von github.com/mosaicml/llm-foundry. Sequenzen mit 2.048 Tokens.</translation>
    </message>
    <message>
        <source>Shape: the config.json of OpenAI&apos;s smallest GPT-2. Sequences of 1,024 tokens.</source>
        <translation>Abmessungen: die config.json des kleinsten GPT-2 von OpenAI. Sequenzen mit 1.024 Tokens.</translation>
    </message>
    <message>
        <source>Shape: the model&apos;s config.json, and arXiv 2407.21783. Sequences of 8,192 tokens.</source>
        <translation>Abmessungen: die config.json des Modells und arXiv 2407.21783. Sequenzen mit 8.192 Tokens.</translation>
    </message>
    <message>
        <source>A review of arXiv 1909.02061 proposes to order the layers&apos; messages by size. Communication continues during the next forward pass. The layers of this MLP grow towards the output, as in VGG; in the paper&apos;s MLP, one layer dominates.</source>
        <translation>Ein Review zu arXiv 1909.02061 schlägt vor, die Nachrichten der Schichten nach Größe zu ordnen. Die Kommunikation läuft im nächsten Forward-Pass weiter. Die Schichten dieses MLP wachsen wie bei VGG zum Ausgang hin; im MLP des Papers dominiert eine Schicht.</translation>
    </message>
    <message>
        <source>Each sample takes 0.2 ms, so an epoch has the same compute time at every batch size. Eq. 21 of arXiv 1909.02061, as quoted in reviews, counts one allreduce per epoch and is therefore flat. With one allreduce per step, communication falls as 4 : 2 : 1.</source>
        <translation>Jedes Sample braucht 0,2 ms, daher hat eine Epoche bei jeder Batchgröße dieselbe Rechenzeit. Gl. 21 aus arXiv 1909.02061, wie in Reviews zitiert, zählt ein Allreduce pro Epoche und ist deshalb konstant. Mit einem Allreduce pro Schritt sinkt die Kommunikation im Verhältnis 4 : 2 : 1.</translation>
    </message>
    <message>
        <source>In solo eager-SGD, a slow worker can miss every round. Worker 7 takes three times as long as the others (±5 %), so its gradients are always late. They are still applied, about three rounds later. Lemma 6.1 of arXiv 1908.04207 bounds this delay of one update. It does not bound the number of rounds in a row for which a worker is late.</source>
        <translation>Bei Solo-Eager-SGD kann ein langsamer Worker jede Runde verpassen. Worker 7 braucht dreimal so lange wie die anderen (±5 %), seine Gradienten kommen also immer zu spät. Sie werden trotzdem angewendet, etwa drei Runden später. Lemma 6.1 aus arXiv 1908.04207 begrenzt diese Verzögerung eines Updates. Es begrenzt nicht, wie viele Runden in Folge ein Worker zu spät ist.</translation>
    </message>
    <message>
        <source>Models the UCF101 experiment of arXiv 1908.04207 (figure 13): compute times vary like video lengths (log-normal, coefficient of variation 0.57). Published speedups over synchronous SGD: 1.27 for majority eager-SGD at equal accuracy, 1.64 for solo at 9 points lower accuracy. Here the mean compute time is 50 ms instead of 1.235 s, and the MLP loses far less accuracy (sweep paper-accuracy).</source>
        <translation>Bildet das UCF101-Experiment aus arXiv 1908.04207 (Abbildung 13) nach: Die Rechenzeiten streuen wie Videolängen (lognormal, Variationskoeffizient 0,57). Veröffentlichte Speedups gegenüber synchronem SGD: 1,27 für Majority-Eager-SGD bei gleicher Genauigkeit, 1,64 für Solo bei 9 Punkten weniger Genauigkeit. Hier beträgt die mittlere Rechenzeit 50 ms statt 1,235 s, und das MLP verliert weit weniger Genauigkeit (Sweep paper-accuracy).</translation>
    </message>
    <message>
        <source>One worker of eight takes three times as long. Lemma 6.1 of arXiv 1908.04207 bounds how often one update can be rejected in a row. That is not the number of rounds in a row for which one worker is late.</source>
        <translation>Einer von acht Workern braucht dreimal so lange. Lemma 6.1 aus arXiv 1908.04207 begrenzt, wie oft ein Update in Folge abgelehnt werden kann. Das ist nicht die Zahl der Runden, die ein Worker in Folge zu spät ist.</translation>
    </message>
    <message>
        <source>The experiment of arXiv 1909.02061: one, two and four parameter servers (PS), peer to peer (P2P) and a ring, with 1 to 7 workers. The paper describes sharded P2P, which exchanges chunks; plain P2P sends whole gradients. The paper&apos;s bandwidth and compute time are unknown. With these, one server spends as long communicating as computing at five workers.</source>
        <translation>Das Experiment aus arXiv 1909.02061: ein, zwei und vier Parameterserver (PS), Peer-to-Peer (P2P) und ein Ring, mit 1 bis 7 Workern. Das Paper beschreibt P2P mit Sharding, das Chunks austauscht; einfaches P2P sendet ganze Gradienten. Bandbreite und Rechenzeit des Papers sind unbekannt. Mit diesen Werten kommuniziert ein Server bei fünf Workern so lange, wie gerechnet wird.</translation>
    </message>
    <message>
        <source>arXiv 1909.02061 credits the ring with overlapping communication and computation. Here each architecture runs with and without overlap, on the paper&apos;s MLP. Its first layer holds 92 % of the gradient and is ready last.</source>
        <translation>arXiv 1909.02061 schreibt dem Ring die Überlappung von Kommunikation und Berechnung zu. Hier läuft jede Architektur mit und ohne Überlappung auf dem MLP des Papers. Dessen erste Schicht enthält 92 % des Gradienten und ist zuletzt fertig.</translation>
    </message>
    <message>
        <source>By Theorem 6.3 of arXiv 1908.04207, a smaller quorum needs more rounds to reach a small gradient. Eight workers with exponentially distributed compute times train the hyperplane regression, until a round&apos;s gradients have a mean squared norm of 10.</source>
        <translation>Nach Theorem 6.3 in arXiv 1908.04207 braucht ein kleineres Quorum mehr Runden bis zu einem kleinen Gradienten. Acht Worker mit exponentialverteilten Rechenzeiten trainieren die Hyperebenen-Regression, bis die Gradienten einer Runde eine mittlere quadrierte Norm von 10 haben.</translation>
    </message>
    <message>
        <source>Compute times vary like video lengths, as in the UCF101 experiment of arXiv 1908.04207. The paper describes late gradients that add up, but its released code drops them. The paper gives every run the same number of steps, in which eager-SGD processes fewer samples. This sweep also compares at equal samples.</source>
        <translation>Die Rechenzeiten schwanken wie Videolängen, wie im UCF101-Experiment von arXiv 1908.04207. Das Paper beschreibt verspätete Gradienten, die sich aufsummieren, doch sein veröffentlichter Code verwirft sie. Das Paper gibt jedem Lauf gleich viele Schritte, in denen Eager-SGD weniger Samples verarbeitet. Dieser Sweep vergleicht auch bei gleich vielen Samples.</translation>
    </message>
    <message>
        <source>Each worker averages its weights with only one or two others and applies its own gradient, so replicas differ slightly.</source>
        <translation>Jeder Worker mittelt seine Gewichte mit nur einem oder zwei anderen und wendet seinen eigenen Gradienten an, sodass sich die Replikate leicht unterscheiden.</translation>
    </message>
    <message>
        <source>Lemma 6.2 of arXiv 1908.04207 bounds how far late gradients shift the weights. Its proof adds their squared norms, which is too little if they point the same way. They do so when batches are large. Eight nearly equal workers train the hyperplane regression.</source>
        <translation>Lemma 6.2 in arXiv 1908.04207 beschränkt, wie weit verspätete Gradienten die Gewichte verschieben. Der Beweis addiert ihre quadrierten Normen, was zu wenig ist, wenn sie in dieselbe Richtung zeigen. Das tun sie bei großen Batches. Acht fast gleiche Worker trainieren die Hyperebenen-Regression.</translation>
    </message>
    <message>
        <source>The model of arXiv 1909.02061 assumes that servers hold even shards, but its TensorFlow script assigns whole tensors to them. One of four servers then holds 92 % of the paper&apos;s MLP.</source>
        <translation>Das Modell in arXiv 1909.02061 nimmt gleich große Shards auf den Servern an, doch sein TensorFlow-Skript verteilt ganze Tensoren. Einer von vier Servern hält dann 92 % des MLP aus dem Paper.</translation>
    </message>
    <message>
        <source>arXiv 1908.04207 suggests its quorum for federated learning, and does not test it. Each worker takes five local steps per round, and one of eight takes four times as long. With non-IID data, each worker sees only a few classes.</source>
        <translation>arXiv 1908.04207 schlägt sein Quorum für föderiertes Lernen vor, ohne es zu testen. Jeder Worker macht fünf lokale Schritte pro Runde, und einer von acht braucht viermal so lange. Bei Non-IID-Daten sieht jeder Worker nur wenige Klassen.</translation>
    </message>
    <message>
        <source>arXiv 1908.04207 trains ResNet-50 on 64 workers, and delays four random ones by 460 ms in each step. It reports that solo eager-SGD is 2.64 times as fast as an asynchronous parameter server, gradient push 2.27 times and gossip 2.09 times. Its bandwidth is not stated; we assume 80 Gbit/s.</source>
        <translation>arXiv 1908.04207 trainiert ResNet-50 auf 64 Workern und verzögert in jedem Schritt vier zufällige um 460 ms. Laut dem Paper ist Solo-Eager-SGD 2,64-mal so schnell wie ein asynchroner Parameterserver, Gradient Push 2,27-mal und Gossip 2,09-mal. Die Bandbreite wird nicht genannt; wir nehmen 80 Gbit/s an.</translation>
    </message>
    <message>
        <source>arXiv 1909.02061 fits its compute time to the runs that it then predicts, and we do not know the value. This sweep varies it from a tenth to ten times the 69.8 ms of paper-models, with seven workers.</source>
        <translation>arXiv 1909.02061 passt seine Rechenzeit an die Läufe an, die es dann vorhersagt, und wir kennen den Wert nicht. Dieser Sweep variiert sie mit sieben Workern von einem Zehntel bis zum Zehnfachen der 69,8 ms aus paper-models.</translation>
    </message>
    <message>
        <source>arXiv 1909.02061 ranks only synchronous architectures. Here each stands beside a relative without a common barrier: the asynchronous server, gossip and solo eager-SGD. Compute times vary by 10 %.</source>
        <translation>arXiv 1909.02061 vergleicht nur synchrone Architekturen. Hier steht jede neben einer Verwandten ohne gemeinsame Barriere: dem asynchronen Server, Gossip und Solo-Eager-SGD. Die Rechenzeiten schwanken um 10 %.</translation>
    </message>
    <message>
        <source>Tests the performance model on this computer, without emulation. A batch takes long enough to outweigh the operating system&apos;s scheduler.</source>
        <translation>Prüft das Leistungsmodell auf diesem Rechner, ohne Emulation. Ein Batch dauert so lange, dass der Scheduler des Betriebssystems kaum ins Gewicht fällt.</translation>
    </message>
    <message>
        <source>The model against this computer</source>
        <translation>Das Modell im Vergleich mit diesem Rechner</translation>
    </message>
    <message>
        <source>Compute times are log-normal, as in video training (coefficient of variation 0.57). A small quorum waits less but applies stale gradients; periodic full rounds bound the staleness. full_round_every 0 means never. A quorum of 1 costs about 1 point, and nothing at a third of the learning rate.</source>
        <translation>Die Rechenzeiten sind lognormal wie beim Videotraining (Variationskoeffizient 0,57). Ein kleines Quorum wartet weniger, wendet aber veraltete Gradienten an; regelmäßige volle Runden begrenzen die Staleness. full_round_every 0 bedeutet nie. Ein Quorum von 1 kostet etwa 1 Punkt, bei einem Drittel der Lernrate nichts.</translation>
    </message>
    <message>
        <source>Each worker is 5 ms slower than the previous one. Do momentum and non-IID data change what it costs not to wait? The learning rate is not tuned: at 0.03 instead of 0.1, solo with momentum loses about 3 points instead of 16.</source>
        <translation>Jeder Worker ist 5 ms langsamer als der vorige. Ändern Momentum und Nicht-IID-Daten, was es kostet, nicht zu warten? Die Lernrate ist nicht abgestimmt: Bei 0,03 statt 0,1 verliert Solo mit Momentum etwa 3 Punkte statt 16.</translation>
    </message>
    <message>
        <source>Bandwidth (4 links of 18 GB/s) and latency are the values of NCCL&apos;s cost model, not measurements (github.com/NVIDIA/nccl, src/graph).</source>
        <translation>Bandbreite (4 Links mit 18 GB/s) und Latenz stammen aus dem Kostenmodell von NCCL, nicht aus Messungen (github.com/NVIDIA/nccl, src/graph).</translation>
    </message>
    <message>
        <source>Bandwidth (6 links of 20 GB/s) and latency are the values of NCCL&apos;s cost model, not measurements (github.com/NVIDIA/nccl, src/graph).</source>
        <translation>Bandbreite (6 Links mit 20 GB/s) und Latenz stammen aus dem Kostenmodell von NCCL, nicht aus Messungen (github.com/NVIDIA/nccl, src/graph).</translation>
    </message>
    <message>
        <source>Wins when the network is slow.</source>
        <translation>Gewinnt bei langsamem Netz.</translation>
    </message>
    <message>
        <source>Wins when many layers take about as long to send as to compute.</source>
        <translation>Gewinnt, wenn viele Schichten ähnlich lange gesendet wie berechnet werden.</translation>
    </message>
    <message>
        <source>Used together with sending the first layers first.</source>
        <translation>Nützt, wenn die ersten Schichten zuerst gesendet werden.</translation>
    </message>
    <message>
        <source>Wins when many workers are slow at times.</source>
        <translation>Gewinnt, wenn viele Worker zeitweise langsam sind.</translation>
    </message>
    <message>
        <source>A larger quorum is used for fresher gradients when workers are slow.</source>
        <translation>Ein größeres Quorum gibt bei langsamen Workern frischere Gradienten.</translation>
    </message>
    <message>
        <source>Used so that a straggler&apos;s work is not lost.</source>
        <translation>So geht die Arbeit eines Stragglers nicht verloren.</translation>
    </message>
    <message>
        <source>Used to limit staleness when workers are slow.</source>
        <translation>Begrenzt bei langsamen Workern die Staleness.</translation>
    </message>
    <message>
        <source>Used to save memory, even over slow links.</source>
        <translation>Spart Speicher, auch bei langsamen Verbindungen.</translation>
    </message>
    <message>
        <source>Used to split large layers over fast links.</source>
        <translation>Teilt große Schichten über schnelle Verbindungen auf.</translation>
    </message>
    <message>
        <source>Used to save memory.</source>
        <translation>Dient dazu, Speicher zu sparen.</translation>
    </message>
    <message>
        <source>Wins when few racks or nodes have slow links between them.</source>
        <translation>Gewinnt, wenn wenige Racks oder Knoten langsam verbunden sind.</translation>
    </message>
    <message>
        <source>Wins when some workers are slow.</source>
        <translation>Gewinnt, wenn Worker langsam sind.</translation>
    </message>
    <message>
        <source>The experiment of arXiv 1909.02061 on real TCP links that the kernel limits. The MLP has the paper&apos;s gradient size, but other layers, smaller images and a smaller batch. The paper&apos;s bandwidth and compute time are unknown; we assume 1 Gbit/s and 20 ms. Each run has five steps, and nothing is fitted.</source>
        <translation>Das Experiment aus arXiv 1909.02061 auf echten TCP-Verbindungen, die der Kernel drosselt. Das MLP hat die Gradientengröße des Artikels, aber andere Schichten, kleinere Bilder und einen kleineren Batch. Bandbreite und Rechenzeit des Artikels sind unbekannt; wir nehmen 1 Gbit/s und 20 ms an. Jeder Lauf hat fünf Schritte, und nichts wird an die Messung angepasst.</translation>
    </message>
    <message>
        <source>The hyperplane regression of arXiv 1908.04207 on real TCP links, with the paper&apos;s shortest and longest delay. In each step, one random worker of eight is delayed. Each run has 48 steps instead of 768, and the hyperplane has 256 dimensions instead of 8,192.</source>
        <translation>Die Hyperebenen-Regression aus arXiv 1908.04207 auf echten TCP-Verbindungen, mit der kürzesten und der längsten Verzögerung des Artikels. In jedem Schritt wird ein zufälliger von acht Workern verzögert. Jeder Lauf hat 48 statt 768 Schritte, und die Hyperebene hat 256 statt 8.192 Dimensionen.</translation>
    </message>
    <message>
        <source>Figure 10 of arXiv 1908.04207: in each step, one random worker of eight is delayed. The hyperplane has 256 dimensions instead of 8,192, and we chose a learning rate at which the loss falls for all 48 epochs. The times can be compared with the paper&apos;s, but the losses cannot.</source>
        <translation>Abbildung 10 aus arXiv 1908.04207: In jedem Schritt wird ein zufälliger von acht Workern verzögert. Die Hyperebene hat 256 statt 8.192 Dimensionen, und wir haben eine Lernrate gewählt, bei der der Verlust über alle 48 Epochen sinkt. Die Zeiten lassen sich mit denen des Artikels vergleichen, die Verluste nicht.</translation>
    </message>
    <message>
        <source>Figure 13 of arXiv 1908.04207, with an MLP on small images instead of an LSTM on videos. Compute times vary like video lengths. As in the authors&apos; released code, late gradients are dropped, and every run has the same number of steps.</source>
        <translation>Abbildung 13 aus arXiv 1908.04207, mit einem MLP auf kleinen Bildern statt eines LSTM auf Videos. Die Rechenzeiten schwanken wie Videolängen. Wie im veröffentlichten Code der Autoren werden verspätete Gradienten verworfen, und jeder Lauf hat gleich viele Schritte.</translation>
    </message>
    <message>
        <source>Wins when the network between nodes is slow, because most of its traffic stays within a node.</source>
        <translation>Gewinnt bei langsamem Netz zwischen den Knoten, weil der meiste Verkehr im Knoten bleibt.</translation>
    </message>
    <message>
        <source>Rings are used because they avoid congestion, which Ringside does not model.</source>
        <translation>Ringe vermeiden Stau im Netz, den Ringside nicht modelliert.</translation>
    </message>
    <message>
        <source>Wins when activations fill the memory, with large batches or long sequences.</source>
        <translation>Gewinnt, wenn Aktivierungen den Speicher füllen: bei großen Batches oder langen Sequenzen.</translation>
    </message>
    <message>
        <source>Used for large gradients: a worker sends less than twice the gradient, all to one neighbour.</source>
        <translation>Für große Gradienten: Ein Worker sendet weniger als den doppelten Gradienten, alles an einen Nachbarn.</translation>
    </message>
    <message>
        <source>Used with spare machines or sparse models. This server does not overlap push and pull, so it wins only when latency dominates.</source>
        <translation>Für freie Rechner oder dünn besetzte Modelle. Dieser Server überlappt Push und Pull nicht und gewinnt daher nur, wenn die Latenz überwiegt.</translation>
    </message>
    <message>
        <source>Wins when latency dominates, with many workers or small gradients.</source>
        <translation>Gewinnt, wenn die Latenz überwiegt: bei vielen Workern oder kleinen Gradienten.</translation>
    </message>
    <message>
        <source>Wins when latency dominates, with small gradients.</source>
        <translation>Gewinnt, wenn die Latenz überwiegt: bei kleinen Gradienten.</translation>
    </message>
    <message>
        <source>The test of mini-batch-falsifier on real TCP links that the kernel limits, with the MLP of paper-models-measured. Each sample takes 0.2 ms, so an epoch has the same compute time at every batch size. Eq. 21 of arXiv 1909.02061 predicts the same epoch time too. Each run has five steps, and nothing is fitted.</source>
        <translation>Der Test von mini-batch-falsifier auf echten TCP-Verbindungen, die der Kernel drosselt, mit dem MLP von paper-models-measured. Jedes Beispiel braucht 0,2 ms, sodass eine Epoche bei jeder Batchgröße gleich lange rechnet. Gl. 21 von arXiv 1909.02061 sagt auch dieselbe Epochenzeit voraus. Jeder Lauf hat fünf Schritte, und nichts wird angepasst.</translation>
    </message>
    <message>
        <source>Dense 16-bit FLOP/s with FP32 accumulation, memory and bandwidth: NVIDIA&apos;s GA102 and Ada architecture whitepapers. The efficiencies are assumed to be those of the H100, and the link is PCIe 4.0. Not validated against any training run.</source>
        <translation>FLOP/s (16 Bit, dicht, mit FP32-Akkumulation), Speicher und Bandbreite: NVIDIAs Whitepaper zu den Architekturen GA102 und Ada. Als Effizienzen werden die der H100 angenommen, und die Verbindung ist PCIe 4.0. An keinem Trainingslauf validiert.</translation>
    </message>
    <message>
        <source>Figure 13 of arXiv 1908.04207, with an MLP on small images instead of an LSTM on videos. Compute times vary like video lengths, and every run has the same number of steps. The paper applies late gradients in a later round; its released code drops them. Each variant has the best of ten learning rates, selected on seeds 101 to 110.</source>
        <translation>Abbildung 13 aus arXiv 1908.04207, mit einem MLP auf kleinen Bildern statt eines LSTM auf Videos. Die Rechenzeiten schwanken wie Videolängen, und jeder Lauf hat gleich viele Schritte. Der Artikel wendet verspätete Gradienten in einer späteren Runde an; sein veröffentlichter Code verwirft sie. Jede Variante hat die beste von zehn Lernraten, ausgewählt mit den Seeds 101 bis 110.</translation>
    </message>
    <message>
        <source>With a staleness bound of 0, every step waits for the slowest worker.</source>
        <translation>Mit einer Staleness-Schranke von 0 wartet jeder Schritt auf den langsamsten Worker.</translation>
    </message>
    <message>
        <source>With a staleness bound, it wins when different workers are slow in different steps.</source>
        <translation>Mit einer Staleness-Schranke gewinnt der Server, wenn in verschiedenen Schritten verschiedene Worker langsam sind.</translation>
    </message>
    <message>
        <source>Used with spare machines or sparse models.</source>
        <translation>Für freie Rechner oder dünn besetzte Modelle.</translation>
    </message>
</context>
<context>
    <name>ChartCatalog</name>
    <message>
        <source>Epoch time</source>
        <translation>Epochenzeit</translation>
    </message>
    <message>
        <source>Accuracy</source>
        <translation>Genauigkeit</translation>
    </message>
    <message>
        <source>Loss</source>
        <translation>Loss</translation>
    </message>
    <message>
        <source>Bytes per node</source>
        <translation>Bytes pro Knoten</translation>
    </message>
    <message>
        <source>Throughput</source>
        <translation>Durchsatz</translation>
    </message>
    <message>
        <source>Who waits for whom</source>
        <translation>Wer auf wen wartet</translation>
    </message>
    <message>
        <source>Order of arrival</source>
        <translation>Reihenfolge der Ankunft</translation>
    </message>
    <message>
        <source>Late streaks</source>
        <translation>Späte Serien</translation>
    </message>
    <message>
        <source>Quorum sizes</source>
        <translation>Quorumsgrößen</translation>
    </message>
    <message>
        <source>Longest late streak</source>
        <translation>Längste späte Serie</translation>
    </message>
    <message>
        <source>Drift</source>
        <translation>Drift</translation>
    </message>
    <message>
        <source>Step times</source>
        <translation>Schrittzeiten</translation>
    </message>
    <message>
        <source>Fraction of test samples classified correctly</source>
        <translation>Anteil richtig klassifizierter Test-Samples</translation>
    </message>
    <message>
        <source>Training and test loss</source>
        <translation>Trainings- und Test-Loss</translation>
    </message>
    <message>
        <source>Samples or steps per second</source>
        <translation>Samples oder Schritte pro Sekunde</translation>
    </message>
    <message>
        <source>How long each node waited for each other node</source>
        <translation>Wartezeit in Sekunden: wer auf wen</translation>
    </message>
    <message>
        <source>How often each worker finished its gradient first, second, ... last</source>
        <translation>Wie oft jeder Worker Erster, Zweiter, … Letzter war</translation>
    </message>
    <message>
        <source>Histogram of step times</source>
        <translation>Histogramm der Schrittzeiten</translation>
    </message>
    <message>
        <source>Actual and predicted time of each epoch</source>
        <translation>Tatsächliche und vorhergesagte Dauer jeder Epoche</translation>
    </message>
    <message>
        <source>Most consecutive rounds that a worker has missed so far</source>
        <translation>Bisher längste Folge von Runden, die ein Worker verpasst hat</translation>
    </message>
    <message>
        <source>Bytes that each node sent, compared with the theoretical amount</source>
        <translation>Gesendete Bytes pro Knoten im Vergleich zum theoretischen Wert</translation>
    </message>
    <message>
        <source>How many rounds in a row a worker&apos;s gradient was late</source>
        <translation>Aufeinanderfolgende Runden, in denen ein Worker keinen frischen Gradienten beiträgt</translation>
    </message>
    <message>
        <source>How many workers had a gradient ready when each round started</source>
        <translation>Wie viele Worker zu Beginn jeder Runde einen Gradienten bereit hatten</translation>
    </message>
    <message>
        <source>How far late gradients shift each worker&apos;s weights, compared with the theoretical bounds</source>
        <translation>Wie weit verspätete Gradienten die Gewichte jedes Workers verschieben, im Vergleich zu den theoretischen Schranken</translation>
    </message>
    <message>
        <source>Memory by purpose</source>
        <translation>Speicher nach Verwendung</translation>
    </message>
    <message>
        <source>Each node&apos;s memory for weights, gradients, optimizer state and activations</source>
        <translation>Speicher jedes Knotens für Gewichte, Gradienten, Optimiererzustand und Aktivierungen</translation>
    </message>
    <message>
        <source>Pipeline schedule</source>
        <translation>Pipeline-Schedule</translation>
    </message>
    <message>
        <source>The passes of each micro-batch in one step, and the bubble</source>
        <translation>Die Durchläufe jedes Mikro-Batches in einem Schritt und die Blase</translation>
    </message>
    <message>
        <source>Memory over time</source>
        <translation>Speicherverlauf</translation>
    </message>
    <message>
        <source>How each worker&apos;s memory changes during one step</source>
        <translation>Wie sich der Speicherbedarf jedes Workers in einem Schritt ändert</translation>
    </message>
    <message>
        <source>Time per worker</source>
        <translation>Zeit pro Worker</translation>
    </message>
    <message>
        <source>How long each node computes, sends and waits, and why it waits</source>
        <translation>Wie lange jeder Knoten rechnet, sendet und wartet, und warum er wartet</translation>
    </message>
    <message>
        <source>How the time changes with the number of workers</source>
        <translation>Wie sich die Zeit mit der Zahl der Worker ändert</translation>
    </message>
    <message>
        <source>Staleness</source>
        <translation>Staleness</translation>
    </message>
    <message>
        <source>How many updates or rounds old the gradients were when they were applied</source>
        <translation>Wie viele Updates oder Runden alt die Gradienten waren, als sie angewendet wurden</translation>
    </message>
    <message>
        <source>Tried</source>
        <translation>Versuche</translation>
    </message>
    <message>
        <source>all phases</source>
        <translation>alle Phasen</translation>
    </message>
    <message>
        <source>all phases; %1</source>
        <translation>alle Phasen; %1</translation>
    </message>
    <message>
        <source>the numbers in this caption cover the whole run</source>
        <translation>die Zahlen in dieser Bildunterschrift gelten für den ganzen Lauf</translation>
    </message>
    <message>
        <source>steps %L1 to %L2</source>
        <translation>Schritte %L1 bis %L2</translation>
    </message>
    <message>
        <source>The epoch time of every run and change</source>
        <translation>Die Epochenzeit jedes Laufs und jeder Änderung</translation>
    </message>
    <message>
        <source>Epoch by epoch</source>
        <translation>Verlauf der Epochen</translation>
    </message>
    <message>
        <source>Step time breakdown</source>
        <translation>Aufteilung der Schrittzeit</translation>
    </message>
    <message>
        <source>%1 against epochs</source>
        <translation>%1 über Epochen</translation>
    </message>
    <message>
        <source>The curves appear when the setup is valid.</source>
        <translation>Die Kurven erscheinen, sobald das Setup gültig ist.</translation>
    </message>
    <message>
        <source>Epochs finished</source>
        <translation>Fertige Epochen</translation>
    </message>
    <message>
        <source>Epochs against cluster time, beside the model</source>
        <translation>Epochen über der Clusterzeit, neben dem Modell</translation>
    </message>
</context>
<context>
    <name>Choices</name>
    <message>
        <source>worker %1 late by %2</source>
        <translation>Worker %1 um %2 später</translation>
    </message>
    <message>
        <source>, %1</source>
        <translation>, %1</translation>
    </message>
    <message>
        <source>Fashion-MNIST mini</source>
        <translation>Fashion-MNIST mini</translation>
    </message>
    <message>
        <source>Fashion-MNIST</source>
        <translation>Fashion-MNIST</translation>
    </message>
    <message>
        <source>IDX files</source>
        <translation>IDX-Dateien</translation>
    </message>
    <message>
        <source>CSV file</source>
        <translation>CSV-Datei</translation>
    </message>
    <message>
        <source>hyperplane</source>
        <translation>Hyperebene</translation>
    </message>
    <message>
        <source>spiral</source>
        <translation>Spirale</translation>
    </message>
    <message>
        <source>home Wi-Fi</source>
        <translation>WLAN zu Hause</translation>
    </message>
    <message>
        <source>data centre</source>
        <translation>Rechenzentrum</translation>
    </message>
    <message>
        <source>; %1 between racks</source>
        <translation>; %1 zwischen Racks</translation>
    </message>
    <message>
        <source>not emulated</source>
        <translation>nicht emuliert</translation>
    </message>
    <message>
        <source>no stragglers</source>
        <translation>keine Straggler</translation>
    </message>
    <message>
        <source>one random worker per step</source>
        <translation>pro Schritt ein zufälliger</translation>
    </message>
    <message>
        <source>occasional slow phases</source>
        <translation>zeitweise langsam</translation>
    </message>
    <message>
        <source>custom stragglers</source>
        <translation>eigene Straggler</translation>
    </message>
    <message>
        <source>epoch times corrected for the dropped last batch</source>
        <translation>Epochenzeiten um den verworfenen Rest-Batch korrigiert</translation>
    </message>
    <message>
        <source>delay grows with rank</source>
        <translation>gestaffelte Verzögerung</translation>
    </message>
    <message>
        <source>, unequal links</source>
        <translation>, ungleich</translation>
    </message>
    <message>
        <source>one straggler</source>
        <translation>ein Straggler</translation>
    </message>
    <message>
        <source>W%1 slow</source>
        <translation>W%1 langsam</translation>
    </message>
    <message>
        <source>measured allreduce times</source>
        <translation>Allreduce-Messung</translation>
    </message>
    <message>
        <source>%1 gradient</source>
        <translation>Gradient mit %1</translation>
    </message>
    <message>
        <source>%1 samples, timing only</source>
        <translation>%1 Samples, nur Zeiten</translation>
    </message>
    <message>
        <source>%1 GFLOP/s and %2 GB/s per worker</source>
        <translation>%1 GFLOP/s und %2 GB/s pro Worker</translation>
    </message>
    <message>
        <source>sequences of %1 tokens</source>
        <translation>Sequenzen mit %1 Tokens</translation>
    </message>
    <message>
        <source>%1 transformer</source>
        <translation>%1-Transformer</translation>
    </message>
    <message>
        <source>%1 stragglers</source>
        <translation>%1 Straggler</translation>
    </message>
    <message>
        <source>timing only</source>
        <translation>nur Zeiten</translation>
    </message>
    <message>
        <source>random slowdowns by a factor of %L1</source>
        <translation>zufällige Verlangsamungen um den Faktor %L1</translation>
    </message>
    <message>
        <source>%1 racks, %2</source>
        <translation>%1 Racks, %2</translation>
    </message>
    <message>
        <source>%1 between the racks, %2 within each</source>
        <translation>%1 zwischen den Racks, %2 innerhalb</translation>
    </message>
    <message>
        <source>MLP, %1 layers</source>
        <translation>MLP, %1 Schichten</translation>
    </message>
    <message>
        <source>plain SGD</source>
        <translation>einfaches SGD</translation>
    </message>
    <message>
        <source>momentum %L1</source>
        <translation>Momentum %L1</translation>
    </message>
    <message>
        <source>non-IID data</source>
        <translation>Nicht-IID-Daten</translation>
    </message>
    <message>
        <source>IID data</source>
        <translation>IID-Daten</translation>
    </message>
    <message>
        <source>video-like times</source>
        <translation>Zeiten wie bei Videos</translation>
    </message>
    <message>
        <source>rate %1</source>
        <translation>Rate %1</translation>
    </message>
    <message>
        <source>%1 (%2 accumulation steps)</source>
        <translation>%1 (%2 Akkumulationsschritte)</translation>
    </message>
    <message>
        <source>%n random worker delayed by %1</source>
        <translation>%n zufälliger Worker um %1 verzögert</translation>
    </message>
    <message>
        <source>%n random workers delayed by %1</source>
        <translation>%n zufällige Worker um %1 verzögert</translation>
    </message>
</context>
<context>
    <name>Comparison</name>
    <message>
        <source>computing</source>
        <translation>rechnet</translation>
    </message>
    <message>
        <source>epochs</source>
        <translation>Epochen</translation>
    </message>
    <message>
        <source>%1 %</source>
        <translation>%1 %</translation>
    </message>
    <message>
        <source>Traffic</source>
        <translation>Datenmenge</translation>
    </message>
    <message>
        <source>%1/s</source>
        <translation>%1/s</translation>
    </message>
    <message>
        <source>Architecture</source>
        <translation>Architektur</translation>
    </message>
    <message>
        <source>exposed communication</source>
        <translation>sichtbare Kommunikation</translation>
    </message>
    <message>
        <source>Speed</source>
        <translation>Geschwindigkeit</translation>
    </message>
    <message>
        <source>Learning</source>
        <translation>Lernen</translation>
    </message>
    <message>
        <source>%1%2 points</source>
        <translation>%1%2 Punkte</translation>
    </message>
    <message>
        <source>Step time breakdown</source>
        <translation>Aufteilung der Schrittzeit</translation>
    </message>
    <message>
        <source>Worker time breakdown</source>
        <translation>Aufteilung der Worker-Zeit</translation>
    </message>
    <message>
        <source>Measurement conditions</source>
        <translation>Messbedingungen</translation>
    </message>
    <message>
        <source>With one seed, accuracy differs by %1 percentage points (%2 of %3 test samples)</source>
        <translation>Mit einem Seed beträgt der Genauigkeitsunterschied %1 Prozentpunkte (%2 von %3 Test-Samples)</translation>
    </message>
    <message>
        <source>%1. Run more seeds to test whether the difference is significant.</source>
        <translation>%1. Weitere Seeds zeigen, ob er signifikant ist.</translation>
    </message>
    <message>
        <source>%1. The difference is not significant (confidence interval: ±%2 test samples).</source>
        <translation>%1. Er ist nicht signifikant (Konfidenzintervall ±%2 Samples).</translation>
    </message>
    <message>
        <source>Data checksum</source>
        <translation>Prüfsumme der Daten</translation>
    </message>
    <message>
        <source>Memory</source>
        <translation>Speicher</translation>
    </message>
    <message>
        <source>Python code</source>
        <translation>Python-Code</translation>
    </message>
    <message>
        <source>Global batch</source>
        <translation>Globaler Batch</translation>
    </message>
    <message>
        <source>Time per step (ms)</source>
        <translation>Zeit pro Schritt (ms)</translation>
    </message>
    <message>
        <source>Epoch time (s)</source>
        <translation>Epochenzeit (s)</translation>
    </message>
    <message>
        <source>Appears after the first epoch.</source>
        <translation>Erscheint nach der ersten Epoche.</translation>
    </message>
    <message>
        <source>variant</source>
        <translation>Variante</translation>
    </message>
    <message>
        <source>Same scenario</source>
        <translation>Gleiches Szenario</translation>
    </message>
    <message>
        <source>Scenario differences</source>
        <translation>Unterschiede im Szenario</translation>
    </message>
    <message>
        <source>%1 (better)</source>
        <translation>%1 (besser)</translation>
    </message>
    <message>
        <source>Performance model</source>
        <translation>Leistungsmodell</translation>
    </message>
    <message>
        <source>%1 after %2</source>
        <translation>%1 nach %2</translation>
    </message>
    <message>
        <source>missed the target; ended at %1</source>
        <translation>Ziel verfehlt; zuletzt %1</translation>
    </message>
    <message>
        <source>Difference</source>
        <translation>Differenz</translation>
    </message>
    <message>
        <source>Ratio</source>
        <translation>Verhältnis</translation>
    </message>
    <message>
        <source>Effective learning rates differ (%1), so accuracies are not directly comparable.</source>
        <translation>Die effektiven Lernraten unterscheiden sich (%1); die Genauigkeiten sind nicht direkt vergleichbar.</translation>
    </message>
    <message>
        <source>Comparison table</source>
        <translation>Vergleichstabelle</translation>
    </message>
    <message>
        <source>CSV table (*.csv)</source>
        <translation>CSV-Tabelle (*.csv)</translation>
    </message>
    <message>
        <source>JSON, full comparison (*.json)</source>
        <translation>JSON, ganzer Vergleich (*.json)</translation>
    </message>
    <message>
        <source>loss %1</source>
        <translation>Loss %1</translation>
    </message>
    <message>
        <source>%1 accuracy</source>
        <translation>%1 Genauigkeit</translation>
    </message>
    <message>
        <source>Ring and eager-SGD</source>
        <translation>Ring und Eager-SGD</translation>
    </message>
    <message>
        <source>Server and ring</source>
        <translation>Server und Ring</translation>
    </message>
    <message>
        <source>GPipe and 1F1B</source>
        <translation>GPipe und 1F1B</translation>
    </message>
    <message>
        <source>Ring and FSDP</source>
        <translation>Ring und FSDP</translation>
    </message>
    <message>
        <source>Without and with overlap</source>
        <translation>Ohne und mit Überlappung</translation>
    </message>
    <message>
        <source>This network and a 10 times faster one</source>
        <translation>Dieses Netzwerk und ein 10-mal schnelleres</translation>
    </message>
    <message>
        <source>ZeRO stage 1 shards only the optimizer state, and plain SGD has none. Choose Adam under More.</source>
        <translation>ZeRO-Stufe 1 verteilt nur den Optimiererzustand, und einfaches SGD hat keinen. Adam steht unter „Mehr“.</translation>
    </message>
    <message>
        <source>ZeRO stages 1 and 3</source>
        <translation>ZeRO-Stufen 1 und 3</translation>
    </message>
    <message>
        <source>Appears after the first step.</source>
        <translation>Erscheint nach dem ersten Schritt.</translation>
    </message>
    <message>
        <source>waiting so far</source>
        <translation>bisher gewartet</translation>
    </message>
    <message>
        <source>%1 (all phases)</source>
        <translation>%1 (alle Phasen)</translation>
    </message>
    <message>
        <source>from %1</source>
        <translation>ab %1</translation>
    </message>
    <message>
        <source>from %1 to %2</source>
        <translation>von %1 bis %2</translation>
    </message>
    <message>
        <source>until %1</source>
        <translation>bis %1</translation>
    </message>
    <message>
        <source>without %1</source>
        <translation>ohne %1</translation>
    </message>
    <message>
        <source>after a fault</source>
        <translation>nach einem Ausfall</translation>
    </message>
    <message>
        <source>the bar of a run is the mean over its workers</source>
        <translation>der Balken eines Laufs ist das Mittel über seine Worker</translation>
    </message>
    <message>
        <source>finished early</source>
        <translation>früher fertig</translation>
    </message>
    <message>
        <source>Both variants compute the same updates, except for rounding errors, which training can amplify.</source>
        <translation>Beide Varianten berechnen dieselben Updates, bis auf Rundungsfehler, die das Training verstärken kann.</translation>
    </message>
    <message>
        <source>Epoch by epoch</source>
        <translation>Verlauf der Epochen</translation>
    </message>
    <message>
        <source>times are corrected for the dropped last batch</source>
        <translation>die Zeiten sind um den verworfenen Rest-Batch korrigiert</translation>
    </message>
    <message>
        <source>all phases</source>
        <translation>alle Phasen</translation>
    </message>
    <message>
        <source>change at %1</source>
        <translation>Änderung bei %1</translation>
    </message>
    <message>
        <source>waiting, %1</source>
        <translation>Warten, %1</translation>
    </message>
</context>
<context>
    <name>ComparisonTable</name>
    <message>
        <source>given</source>
        <translation>bekannt</translation>
    </message>
    <message>
        <source>%1.</source>
        <translation>%1.</translation>
    </message>
    <message>
        <source>shortest epoch first</source>
        <translation>kürzeste Epoche zuerst</translation>
    </message>
    <message>
        <source>you</source>
        <translation>Sie</translation>
    </message>
    <message>
        <source>result</source>
        <translation>Ergebnis</translation>
    </message>
</context>
<context>
    <name>Conclusion</name>
    <message>
        <source>at %1</source>
        <translation>bei %1</translation>
    </message>
    <message>
        <source>up to %1</source>
        <translation>bis %1</translation>
    </message>
    <message>
        <source>from %1 to %2</source>
        <translation>von %1 bis %2</translation>
    </message>
    <message>
        <source>Simulating …</source>
        <translation>Simulation läuft …</translation>
    </message>
    <message>
        <source>Dotted: approximate.</source>
        <translation>Gepunktet: Näherung.</translation>
    </message>
    <message>
        <source>Dotted: out of memory.</source>
        <translation>Gepunktet: Speicher reicht nicht.</translation>
    </message>
    <message>
        <source>Dotted: approximate or out of memory.</source>
        <translation>Gepunktet: Näherung oder zu wenig Speicher.</translation>
    </message>
    <message>
        <source>100 % is a lone worker that updates the whole model.</source>
        <translation>100 % ist ein einzelner Worker, der das ganze Modell aktualisiert.</translation>
    </message>
    <message>
        <source>Impossible here: %1.</source>
        <translation>Hier nicht möglich: %1.</translation>
    </message>
    <message>
        <source>%1, uncompressed</source>
        <translation>%1, unkomprimiert</translation>
    </message>
    <message>
        <source>%1, compressed</source>
        <translation>%1, komprimiert</translation>
    </message>
    <message>
        <source>Only divisors of a whole pipeline&apos;s batch count.</source>
        <translation>Nur Teiler des Batches einer ganzen Pipeline zählen.</translation>
    </message>
    <message>
        <source>from %1 upwards</source>
        <translation>ab %1</translation>
    </message>
    <message>
        <source>%1 scaling efficiency</source>
        <translation>%1 Skalierungseffizienz</translation>
    </message>
    <message>
        <source>Idle %1 of the time</source>
        <translation>%1 der Zeit im Leerlauf</translation>
    </message>
    <message>
        <source>%1 per worker</source>
        <translation>%1 pro Worker</translation>
    </message>
    <message>
        <source>%1 to %2 accuracy</source>
        <translation>%1 bis %2 Genauigkeit</translation>
    </message>
    <message>
        <source>not clearly better or worse than %1</source>
        <translation>nicht klar besser oder schlechter als %1</translation>
    </message>
    <message>
        <source>about the same as %1</source>
        <translation>etwa wie %1</translation>
    </message>
    <message>
        <source>This does not fit into %1.</source>
        <translation>Das passt nicht in %1.</translation>
    </message>
    <message>
        <source>This fits into %1.</source>
        <translation>Das passt in %1.</translation>
    </message>
    <message>
        <source>No epoch: the global batch of %1 exceeds the data set</source>
        <translation>Keine Epoche: Der globale Batch von %1 übersteigt den Datensatz</translation>
    </message>
    <message numerus="yes">
        <source>%1 accuracy is not reached with every seed in %n epoch(s)</source>
        <translation>
            <numerusform>%1 Genauigkeit wird in %n Epoche nicht mit jedem Seed erreicht</numerusform>
            <numerusform>%1 Genauigkeit wird in %n Epochen nicht mit jedem Seed erreicht</numerusform>
        </translation>
    </message>
    <message>
        <source>The global batch is %1, against %2.</source>
        <translation>Der globale Batch ist %1 statt %2.</translation>
    </message>
    <message>
        <source>The global batch is %1 in both.</source>
        <translation>Der globale Batch ist beide Male %1.</translation>
    </message>
    <message>
        <source>smaller</source>
        <translation>kleiner</translation>
    </message>
    <message>
        <source>less idle</source>
        <translation>besser ausgelastet</translation>
    </message>
    <message>
        <source>more efficient</source>
        <translation>effizienter</translation>
    </message>
    <message>
        <source>faster</source>
        <translation>schneller</translation>
    </message>
    <message>
        <source>%1 is %2 than %3 %4.</source>
        <translation>%1 ist %4 %2 als %3.</translation>
    </message>
    <message>
        <source>%1 is clearly %2 than %3 %4.</source>
        <translation>%1 ist %4 klar %2 als %3.</translation>
    </message>
    <message>
        <source>%1 beats a single worker %2.</source>
        <translation>%1 schlägt %2 einen einzelnen Worker.</translation>
    </message>
    <message>
        <source>This axis makes no clear difference to %1.</source>
        <translation>Diese Achse macht für %1 keinen klaren Unterschied.</translation>
    </message>
    <message>
        <source>%1 is at its best %2, as far as the seeds can tell.</source>
        <translation>%1 erreicht den besten Wert %2, soweit die Seeds das zeigen.</translation>
    </message>
    <message>
        <source>%1 is within %2 of its best %3.</source>
        <translation>%1 liegt %3 höchstens %2 neben dem besten Wert.</translation>
    </message>
    <message>
        <source>%1 is idle under %2 of the time %3.</source>
        <translation>%1 ist %3 unter %2 der Zeit im Leerlauf.</translation>
    </message>
    <message>
        <source>%1 keeps an efficiency over %2 %3.</source>
        <translation>%1 hält %3 eine Effizienz über %2.</translation>
    </message>
    <message>
        <source>%1 can fit into memory %2.</source>
        <translation>%1 kann %2 in den Speicher passen.</translation>
    </message>
    <message>
        <source>These settings are not valid together.</source>
        <translation>Diese Einstellungen passen nicht zusammen.</translation>
    </message>
    <message>
        <source>For the nearest trained value: %1.</source>
        <translation>Für den nächsten trainierten Wert: %1.</translation>
    </message>
    <message>
        <source>%1 has no effect here. %2</source>
        <translation>%1 hat hier keine Wirkung. %2</translation>
    </message>
    <message>
        <source>The global batch is fixed.</source>
        <translation>Der globale Batch ist fest.</translation>
    </message>
    <message>
        <source>The global batch grows with the workers.</source>
        <translation>Der globale Batch wächst mit den Workern.</translation>
    </message>
    <message>
        <source>A split model takes the nearest valid layout and micro-batches.</source>
        <translation>Ein geteiltes Modell nimmt das nächste gültige Layout samt Micro-Batches.</translation>
    </message>
    <message>
        <source>* has other weight updates.</source>
        <translation>* hat andere Gewichts-Updates.</translation>
    </message>
    <message>
        <source>%1, no bound</source>
        <translation>%1, ohne Schranke</translation>
    </message>
    <message>
        <source>The workers do not divide the global batch, so it is %1, against %2.</source>
        <translation>Der globale Batch ist nicht durch die Worker teilbar und daher %1 statt %2.</translation>
    </message>
    <message>
        <source>The global batch of %1 leaves %2 per worker, against %3.</source>
        <translation>Vom globalen Batch %1 bleiben %2 pro Worker statt %3.</translation>
    </message>
    <message>
        <source>The memory for other gradient sizes is unknown.</source>
        <translation>Der Speicherbedarf für andere Gradientengrößen ist unbekannt.</translation>
    </message>
    <message>
        <source>It exceeds 100 % because the workers share the weight update.</source>
        <translation>Sie übersteigt 100 %, weil sich die Worker das Gewichts-Update teilen.</translation>
    </message>
    <message>
        <source>This computer&apos;s calibration does not cover these settings. Run them, or choose a network.</source>
        <translation>Die Kalibrierung dieses Rechners deckt diese Einstellungen nicht ab. Starten Sie einen Lauf oder wählen Sie ein Netz.</translation>
    </message>
    <message>
        <source>The baseline does not reach it with every seed.</source>
        <translation>Die Vergleichsbasis erreicht es nicht mit jedem Seed.</translation>
    </message>
    <message>
        <source>A full simulation would take too long, so this rough estimate gives no factor.</source>
        <translation>Eine volle Simulation dauerte zu lange, daher ergibt diese grobe Schätzung keinen Faktor.</translation>
    </message>
</context>
<context>
    <name>ContributionText</name>
    <message>
        <source>Contributions</source>
        <translation>Beiträge</translation>
    </message>
    <message>
        <source>ready</source>
        <comment>workers of a quorum</comment>
        <translation>bereit</translation>
    </message>
    <message>
        <source>round</source>
        <translation>Runde</translation>
    </message>
    <message numerus="yes">
        <source>%1: %2 of %n worker(s) ready</source>
        <translation>
            <numerusform>%1: %2 von %n Worker fertig</numerusform>
            <numerusform>%1: %2 von %n Workern fertig</numerusform>
        </translation>
    </message>
    <message>
        <source>still counting</source>
        <translation>wird noch gezählt</translation>
    </message>
    <message>
        <source>dead</source>
        <translation>tot</translation>
    </message>
    <message>
        <source>full round: waits for all</source>
        <translation>volle Runde: wartet auf alle</translation>
    </message>
    <message>
        <source>Q = %1</source>
        <translation>Q = %1</translation>
    </message>
    <message>
        <source>limit %1</source>
        <translation>Grenze %1</translation>
    </message>
    <message>
        <source>full round</source>
        <translation>volle Runde</translation>
    </message>
    <message>
        <source>counts: %1</source>
        <translation>Bilanz: %1</translation>
    </message>
    <message>
        <source>Counts</source>
        <translation>Bilanz</translation>
    </message>
    <message>
        <source>on time</source>
        <translation>rechtzeitig</translation>
    </message>
    <message>
        <source>no gradient</source>
        <translation>kein Beitrag</translation>
    </message>
    <message>
        <source>dead until restarted</source>
        <translation>tot bis zum Neustart</translation>
    </message>
    <message>
        <source>late streak</source>
        <translation>in Folge zu spät</translation>
    </message>
    <message>
        <source>rejoined</source>
        <translation>zurück</translation>
    </message>
    <message>
        <source>late by %1</source>
        <translation>um %1 verspätet</translation>
    </message>
    <message>
        <source>full round (waits for all workers)</source>
        <translation>volle Runde (wartet auf alle Worker)</translation>
    </message>
    <message>
        <source>consistent</source>
        <translation>stimmt</translation>
    </message>
    <message>
        <source>inconsistent: please report this bug</source>
        <translation>stimmt nicht: Bitte diesen Fehler melden</translation>
    </message>
    <message>
        <source>Contributions are shown only for eager-SGD (solo, majority or quorum).</source>
        <translation>Beiträge werden nur für Eager-SGD angezeigt (Solo, Mehrheit oder Quorum).</translation>
    </message>
    <message>
        <source>plus a stale gradient computed for %1</source>
        <translation>dazu ein veralteter Gradient aus %1</translation>
    </message>
    <message numerus="yes">
        <source>late: the gradient for %1 was applied %n round(s) later</source>
        <translation>
            <numerusform>spät, berechnet für %1, %n Runde später angewandt</numerusform>
            <numerusform>spät, berechnet für %1, %n Runden später angewandt</numerusform>
        </translation>
    </message>
    <message>
        <source>This convergence bound is a corrected form of Theorem 6.3 in arXiv 1908.04207. The mean squared gradient norm falls to at most %6 L (from noise) or %7 L² (from staleness), whichever is larger. L, the Lipschitz constant of the gradient, is not measured. The bound assumes learning rate %1, at least %2 of %3 workers per round, staleness up to %4 rounds and squared gradient norms up to %5.</source>
        <translation>Konvergenzschranke (arXiv 1908.04207, Theorem 6.3, berichtigt). Bei Lernrate %1, mindestens %2 von %3 Workern pro Runde, Staleness bis %4 Runden und quadrierten Gradientennormen bis %5 sinkt die mittlere quadrierte Gradientennorm auf höchstens das Maximum von %6 L (Rauschen) und %7 L² (Staleness). L ist die Lipschitz-Konstante des Gradienten und wird nicht gemessen.</translation>
    </message>
    <message>
        <source>Run an eager-SGD architecture to see which workers contribute to each round.</source>
        <translation>Starten Sie Eager-SGD (Solo, Mehrheit oder Quorum), um die Beiträge pro Runde zu sehen.</translation>
    </message>
    <message>
        <source>fresh + stale (late by %1)</source>
        <translation>frisch + Staleness %1</translation>
    </message>
    <message>
        <source>%1 required to start the round</source>
        <translation>%1 für den Rundenstart nötig</translation>
    </message>
    <message>
        <source>convergence bound: ‖∇f‖² ≤ max(%1 L, %2 L²)</source>
        <translation>Konvergenzschranke: ‖∇f‖² ≤ max(%1 L, %2 L²)</translation>
    </message>
    <message>
        <source>stale</source>
        <translation>veraltet</translation>
    </message>
    <message>
        <source>Of the contributions, %1 are fresh, %2 stale and %3 skipped</source>
        <translation>Von den Beiträgen sind %1 frisch, %2 veraltet und %3 ausgelassen</translation>
    </message>
    <message>
        <source>%1; %2 is late most often, in %3 of %4 rounds.</source>
        <translation>%1; %2 kommt am häufigsten zu spät, in %3 von %4 Runden.</translation>
    </message>
    <message>
        <source>dropped</source>
        <translation>verworfen</translation>
    </message>
    <message>
        <source>result dropped</source>
        <translation>Ergebnis verworfen</translation>
    </message>
    <message numerus="yes">
        <source>%n gradient(s) dropped</source>
        <translation>
            <numerusform>%n Gradient verworfen</numerusform>
            <numerusform>%n Gradienten verworfen</numerusform>
        </translation>
    </message>
    <message>
        <source>%L1 gradients = %L2 on time + %L3 late + %L4 pending + %L5 dropped</source>
        <translation>%L1 Gradienten = %L2 rechtzeitig + %L3 spät + %L4 ausstehend + %L5 verworfen</translation>
    </message>
    <message>
        <source>fresh and stale</source>
        <translation>frisch und veraltet</translation>
    </message>
</context>
<context>
    <name>CurveFilter</name>
    <message>
        <source>curves shown: %1 of %2</source>
        <translation>gezeigte Kurven: %1 von %2</translation>
    </message>
</context>
<context>
    <name>Difference</name>
    <message>
        <source>the slowest worker</source>
        <translation>den langsamsten Worker</translation>
    </message>
    <message>
        <source>%1, and %2</source>
        <translation>%1, und %2</translation>
    </message>
    <message>
        <source>communication adds under 2 % to a step in both</source>
        <translation>Kommunikation verlängert einen Schritt bei beiden um weniger als 2 %</translation>
    </message>
    <message>
        <source>a step takes %1 in both</source>
        <translation>ein Schritt dauert bei beiden %1</translation>
    </message>
    <message>
        <source>computation takes %1</source>
        <translation>das Rechnen dauert %1</translation>
    </message>
    <message>
        <source>recomputation adds %1</source>
        <translation>die Neuberechnung kostet %1</translation>
    </message>
    <message>
        <source>the pipeline bubble adds %1</source>
        <translation>die Pipeline-Blase kostet %1</translation>
    </message>
    <message>
        <source>server updates add %1</source>
        <translation>Server-Updates kosten %1</translation>
    </message>
    <message>
        <source>tensor allreduces add %1</source>
        <translation>Tensor-Allreduces kosten %1</translation>
    </message>
    <message>
        <source>slow workers add %1</source>
        <translation>langsame Worker kosten %1</translation>
    </message>
    <message>
        <source>a step takes %1 instead of %2</source>
        <translation>ein Schritt dauert %1 statt %2</translation>
    </message>
    <message>
        <source>%1 per step</source>
        <translation>%1 pro Schritt</translation>
    </message>
    <message>
        <source>%1 per step instead of %2</source>
        <translation>%1 pro Schritt statt %2</translation>
    </message>
    <message>
        <source>A global batch of %1 instead of %2</source>
        <translation>Ein globaler Batch von %1 statt %2</translation>
    </message>
    <message>
        <source>%1 steps per epoch instead of %2</source>
        <translation>%1 Schritte pro Epoche statt %2</translation>
    </message>
    <message>
        <source>%1, although a single worker never waits</source>
        <translation>%1, obwohl ein einzelner Worker nie wartet</translation>
    </message>
    <message>
        <source>%1, at nearly the same time per step</source>
        <translation>%1, bei fast gleicher Zeit pro Schritt</translation>
    </message>
    <message>
        <source>%1, but %2</source>
        <translation>%1, aber %2</translation>
    </message>
    <message>
        <source>this changes what is learned, not the messages or their timing</source>
        <translation>das ändert das Gelernte, nicht die Nachrichten oder ihre Zeiten</translation>
    </message>
    <message>
        <source>all workers are equally fast, so there is nobody to skip</source>
        <translation>alle Worker sind gleich schnell, also wird niemand ausgelassen</translation>
    </message>
    <message>
        <source>this changes which late gradients count, not who waits</source>
        <translation>das ändert, welche späten Gradienten zählen, nicht wer wartet</translation>
    </message>
    <message>
        <source>%1 instead of %2</source>
        <translation>%1 statt %2</translation>
    </message>
    <message>
        <source>the others wait for %1, which adds %2 to a step of %3</source>
        <translation>die anderen warten auf %1, was einen Schritt von %3 um %2 verlängert</translation>
    </message>
    <message>
        <source>a round waits for %1 workers instead of %2</source>
        <translation>eine Runde wartet auf %1 Worker statt auf %2</translation>
    </message>
    <message>
        <source>the others always wait for %1</source>
        <translation>die anderen warten immer auf %1</translation>
    </message>
    <message>
        <source>nobody waits for %1</source>
        <translation>niemand wartet auf %1</translation>
    </message>
    <message>
        <source>a round waits for the first %1 workers, not for %2</source>
        <translation>eine Runde wartet auf die ersten %1 Worker, nicht auf %2</translation>
    </message>
    <message>
        <source>not every step waits for all workers, so delays partly even out</source>
        <translation>nicht jeder Schritt wartet auf alle Worker, daher gleichen sich Verzögerungen teils aus</translation>
    </message>
    <message>
        <source>each of a step&apos;s %1 hops has %2 of latency instead of %3</source>
        <translation>jeder der %1 Hops eines Schritts hat %2 Latenz statt %3</translation>
    </message>
    <message>
        <source>%1; computation stays at %2</source>
        <translation>%1; das Rechnen bleibt bei %2</translation>
    </message>
    <message>
        <source>gossip sends weights during the whole step, without waiting for the backward pass</source>
        <translation>Gossip sendet Gewichte während des ganzen Schritts, ohne auf den Backward-Pass zu warten</translation>
    </message>
    <message>
        <source>the next forward pass needs the layer that is sent last, so it hides nothing more</source>
        <translation>der nächste Forward-Pass braucht die zuletzt gesendete Schicht und verdeckt daher nichts</translation>
    </message>
    <message>
        <source>computation hides all %1 of communication per step</source>
        <translation>das Rechnen verdeckt die ganzen %1 Kommunikation pro Schritt</translation>
    </message>
    <message>
        <source>computation hides %1 of the %2 of communication per step</source>
        <translation>das Rechnen verdeckt %1 von %2 Kommunikation pro Schritt</translation>
    </message>
    <message>
        <source>every step</source>
        <translation>in jedem Schritt</translation>
    </message>
    <message>
        <source>every %1 steps</source>
        <translation>alle %1 Schritte</translation>
    </message>
    <message>
        <source>workers communicate %1 instead of %2</source>
        <translation>die Worker kommunizieren %1 statt %2</translation>
    </message>
    <message>
        <source>workers take turns on the server&apos;s link, so their own links are the limit</source>
        <translation>die Worker wechseln sich am Server ab, also begrenzen ihre eigenen Verbindungen</translation>
    </message>
    <message>
        <source>workers take turns, so the server sends to some while it receives from others</source>
        <translation>die Worker wechseln sich ab, sodass der Server gleichzeitig sendet und empfängt</translation>
    </message>
    <message>
        <source>all workers queue at the server at once, first to push and then to pull</source>
        <translation>alle Worker stehen zugleich am Server an, erst zum Senden, dann zum Empfangen</translation>
    </message>
    <message>
        <source>1 gradient</source>
        <translation>1 Gradienten</translation>
    </message>
    <message>
        <source>%1 gradients</source>
        <translation>%1 Gradienten</translation>
    </message>
    <message>
        <source>the server&apos;s link carries %1 per step</source>
        <translation>der Server empfängt %1 pro Schritt</translation>
    </message>
    <message>
        <source>a server&apos;s link carries %1 per step</source>
        <translation>ein Server empfängt %1 pro Schritt</translation>
    </message>
    <message>
        <source>%1; a baseline worker sends %2</source>
        <translation>%1; ein Worker der Vergleichsbasis sendet %2</translation>
    </message>
    <message>
        <source>each worker sends %1, whereas %2</source>
        <translation>jeder Worker sendet %1; %2</translation>
    </message>
    <message>
        <source>a worker sends %1 of activations per step instead of %2 of gradients</source>
        <translation>ein Worker sendet %1 Aktivierungen pro Schritt statt %2 Gradienten</translation>
    </message>
    <message>
        <source>%1 hop instead of %2</source>
        <translation>%1 Hop statt %2</translation>
    </message>
    <message>
        <source>%1 hops instead of %2</source>
        <translation>%1 Hops statt %2</translation>
    </message>
    <message>
        <source>%1, but computation hides the difference</source>
        <translation>%1, aber das Rechnen verdeckt den Unterschied</translation>
    </message>
    <message>
        <source>waiting for the largest stage adds %1</source>
        <translation>das Warten auf die größte Stufe kostet %1</translation>
    </message>
    <message>
        <source>%1 step per epoch instead of %2</source>
        <translation>%1 Schritt pro Epoche statt %2</translation>
    </message>
    <message>
        <source>%1, with %2 of communication per step</source>
        <translation>%1, mit %2 Kommunikation pro Schritt</translation>
    </message>
    <message>
        <source>the messages are the same, so communication takes %1 of a step instead of %2</source>
        <translation>die Nachrichten sind gleich, also braucht Kommunikation %1 eines Schritts statt %2</translation>
    </message>
    <message>
        <source>late workers compute while the others queue at the server, which hides the delay</source>
        <translation>späte Worker rechnen, während die anderen am Server anstehen, was die Verzögerung verdeckt</translation>
    </message>
    <message>
        <source>with gossip too, the wait for %1 spreads to all workers</source>
        <translation>auch bei Gossip erfasst das Warten auf %1 alle Worker</translation>
    </message>
    <message>
        <source>a server returns the weights uncompressed, to each of %1 workers</source>
        <translation>ein Server sendet die Gewichte unkomprimiert an jeden der %1 Worker zurück</translation>
    </message>
    <message>
        <source>%1, but the weights return uncompressed</source>
        <translation>%1, aber die Gewichte kommen unkomprimiert zurück</translation>
    </message>
    <message>
        <source>latency is a negligible part of a step in both</source>
        <translation>die Latenz ist in beiden Fällen ein vernachlässigbarer Teil eines Schritts</translation>
    </message>
    <message>
        <source>workers reach the server at different times, so its link is idle less often</source>
        <translation>die Worker erreichen den Server zu verschiedenen Zeiten, sodass seine Verbindung seltener ungenutzt ist</translation>
    </message>
    <message>
        <source>GPipe and 1F1B have the same bubble, but GPipe stores more activations</source>
        <translation>GPipe und 1F1B haben dieselbe Blase, aber GPipe speichert mehr Aktivierungen</translation>
    </message>
    <message>
        <source>%1; waiting for %2 still adds %3</source>
        <translation>%1; das Warten auf %2 kostet weiterhin %3</translation>
    </message>
    <message>
        <source>%1 per step in the baseline, and almost nothing here</source>
        <translation>%1 pro Schritt bei der Vergleichsbasis und hier fast nichts</translation>
    </message>
    <message>
        <source>only this setup overlaps communication, which hides %1 per step</source>
        <translation>nur dieses Setup überlappt die Kommunikation, was %1 pro Schritt verdeckt</translation>
    </message>
    <message>
        <source>only the baseline overlaps communication, which hides %1 per step</source>
        <translation>nur die Vergleichsbasis überlappt die Kommunikation, was %1 pro Schritt verdeckt</translation>
    </message>
    <message>
        <source>in the baseline, %1</source>
        <translation>bei der Vergleichsbasis gilt: %1</translation>
    </message>
    <message>
        <source>overlap costs %1 per step, because each bucket pays the latency again</source>
        <translation>die Überlappung kostet %1 pro Schritt, weil jeder Bucket die Latenz erneut zahlt</translation>
    </message>
    <message>
        <source>%1, so %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>%1; also, %2</source>
        <translation>%1; außerdem: %2</translation>
    </message>
    <message>
        <source>%1; on the other hand, %2</source>
        <translation>%1; andererseits: %2</translation>
    </message>
    <message>
        <source>latency, jitter and packet loss add %1</source>
        <translation>Latenz, Jitter und Paketverlust kosten %1</translation>
    </message>
    <message>
        <source>latency adds %1</source>
        <translation>die Latenz kostet %1</translation>
    </message>
    <message>
        <source>transfers add %1</source>
        <translation>die Übertragung kostet %1</translation>
    </message>
    <message>
        <source>each layer is split across nodes</source>
        <translation>jede Schicht ist auf mehrere Knoten verteilt</translation>
    </message>
    <message>
        <source>GPipe&apos;s forward passes never wait for a gradient to return</source>
        <translation>Forward-Passes warten bei GPipe nie auf Gradienten</translation>
    </message>
    <message>
        <source>with more servers, a worker pulls one shard while it pushes another</source>
        <translation>mit mehr Servern empfängt ein Worker einen Shard, während er einen anderen sendet</translation>
    </message>
    <message>
        <source>a round starts as soon as one worker is ready</source>
        <translation>eine Runde beginnt, sobald ein Worker fertig ist</translation>
    </message>
    <message>
        <source>with a server, the pull follows the push, whereas peers send and receive at once</source>
        <translation>beim Server folgt der Pull auf den Push, während Peers zugleich senden und empfangen</translation>
    </message>
    <message>
        <source>a worker sends %1 instead of %2</source>
        <translation>ein Worker sendet %1 statt %2</translation>
    </message>
    <message>
        <source>%1 leave each node instead of %2</source>
        <translation>%1 verlassen jeden Knoten statt %2</translation>
    </message>
    <message>
        <source>%1 leave each rack instead of %2</source>
        <translation>%1 verlassen jedes Rack statt %2</translation>
    </message>
    <message>
        <source>with such large chunks, the tree&apos;s levels send one after the other</source>
        <translation>bei so großen Chunks senden die Ebenen des Baums nacheinander</translation>
    </message>
    <message>
        <source>communication, including jitter and packet loss, adds %1</source>
        <translation>Kommunikation kostet samt Jitter und Paketverlust %1</translation>
    </message>
    <message>
        <source>each GPU multiplies smaller matrices, and less efficiently</source>
        <translation>jede GPU multipliziert kleinere Matrizen, und das weniger effizient</translation>
    </message>
    <message>
        <source>sharding leaves each GPU fewer values to sum and update</source>
        <translation>durch das Sharding summiert und aktualisiert jede GPU weniger Werte</translation>
    </message>
    <message>
        <source>each layer is split across %1 GPUs instead of %2</source>
        <translation>jede Schicht ist auf %1 GPUs verteilt statt auf %2</translation>
    </message>
    <message>
        <source>late workers compute while others communicate, which shortens the training by %1</source>
        <translation>späte Worker rechnen, während andere kommunizieren; das verkürzt das Training um %1</translation>
    </message>
    <message>
        <source>slow workers finish fewer gradients, which lengthens the training by %1</source>
        <translation>langsame Worker liefern weniger Gradienten; das verlängert das Training um %1</translation>
    </message>
    <message>
        <source>each GPU multiplies larger matrices, and more efficiently</source>
        <translation>jede GPU multipliziert größere Matrizen, und das effizienter</translation>
    </message>
    <message>
        <source>with less sharding, each GPU sums and updates more values</source>
        <translation>mit weniger Sharding summiert und aktualisiert jede GPU mehr Werte</translation>
    </message>
    <message>
        <source>a round waits for one random worker, which is sometimes but not always %1</source>
        <translation>eine Runde wartet auf einen zufälligen Worker, also manchmal, aber nicht immer auf %1</translation>
    </message>
    <message>
        <source>some messages travel while slow workers still compute</source>
        <translation>einige Nachrichten laufen, während langsame Worker noch rechnen</translation>
    </message>
    <message>
        <source>overlap costs %1 per step, because the workers push to one server at a time</source>
        <translation>die Überlappung kostet %1 pro Schritt, weil die Worker jeweils nur an einen Server senden</translation>
    </message>
</context>
<context>
    <name>DriftFigure</name>
    <message>
        <source>%1: holds</source>
        <translation>%1: eingehalten</translation>
    </message>
    <message>
        <source>every replica</source>
        <translation>jedes Replikat</translation>
    </message>
    <message>
        <source>round</source>
        <translation>Runde</translation>
    </message>
    <message>
        <source>squared distance</source>
        <translation>quadrierter Abstand</translation>
    </message>
    <message>
        <source>until %1 died in %2</source>
        <translation>bis %1 in %2 starb</translation>
    </message>
    <message>
        <source>all replicas</source>
        <translation>alle Replikate</translation>
    </message>
    <message>
        <source>This run was simulated without training, so it has no drift data.</source>
        <translation>Dieser Lauf wurde ohne Training simuliert und hat keine Drift-Daten.</translation>
    </message>
    <message>
        <source>Drift appears after the first rounds.</source>
        <translation>Die Drift erscheint nach den ersten Runden.</translation>
    </message>
    <message>
        <source>%1: exceeded in %2 of %3 rounds, by up to %4</source>
        <translation>%1: in %2 von %3 Runden überschritten, bis zu %4</translation>
    </message>
    <message>
        <source>Drift from the reference weights</source>
        <translation>Drift von den Referenzgewichten</translation>
    </message>
    <message>
        <source>one line per worker</source>
        <translation>eine Linie pro Worker</translation>
    </message>
    <message>
        <source>bound of arXiv 1908.04207, Lemma 6.2</source>
        <translation>Schranke aus arXiv 1908.04207, Lemma 6.2</translation>
    </message>
    <message>
        <source>Run eager-SGD to see how far late gradients shift each worker&apos;s weights.</source>
        <translation>Starten Sie Eager-SGD, um zu sehen, wie weit verspätete Gradienten die Gewichte jedes Workers verschieben.</translation>
    </message>
    <message>
        <source>Measuring drift requires plain SGD (no momentum or weight decay). Gradients must also be averaged over all workers.</source>
        <translation>Die Drift wird nur bei einfachem SGD (ohne Momentum und Weight Decay) und Mittelung über alle Worker gemessen.</translation>
    </message>
    <message>
        <source>published bound</source>
        <translation>publiziert</translation>
    </message>
    <message>
        <source>safe bound</source>
        <translation>sicher</translation>
    </message>
    <message>
        <source>%1×</source>
        <translation>%1×</translation>
    </message>
    <message>
        <source>Drift is measured only with one step per round.</source>
        <translation>Die Drift wird nur bei einem Schritt pro Runde gemessen.</translation>
    </message>
    <message>
        <source>no bound applies: allreduce results were lost</source>
        <translation>keine Schranke gilt: Allreduce-Ergebnisse gingen verloren</translation>
    </message>
    <message>
        <source>no bound applies: some gradients were dropped</source>
        <translation>keine Schranke gilt: Manche Gradienten wurden verworfen</translation>
    </message>
    <message>
        <source>Drift is recorded only for eager-SGD.</source>
        <translation>Die Drift wird nur für Eager-SGD aufgezeichnet.</translation>
    </message>
    <message>
        <source>Without emulation, drift is measured only at the end of the run.</source>
        <translation>Ohne Emulation wird die Drift erst am Ende des Laufs gemessen.</translation>
    </message>
    <message>
        <source>squared distance; %1 workers, min. quorum %2, max. staleness %3, max. squared gradient norm %4</source>
        <translation>quadrierter Abstand; %1 Worker, min. Quorum %2, max. Staleness %3, max. quadrierte Gradientennorm %4</translation>
    </message>
</context>
<context>
    <name>EagerFigures</name>
    <message>
        <source>Late streaks</source>
        <translation>Späte Serien</translation>
    </message>
    <message>
        <source>this run</source>
        <translation>dieser Lauf</translation>
    </message>
    <message>
        <source>Quorum sizes</source>
        <translation>Quorumsgrößen</translation>
    </message>
    <message>
        <source>workers ready</source>
        <translation>fertige Worker</translation>
    </message>
    <message>
        <source>predicted</source>
        <translation>vorhergesagt</translation>
    </message>
    <message>
        <source>rounds</source>
        <translation>Runden</translation>
    </message>
    <message>
        <source>Longest late streak</source>
        <translation>Längste späte Serie</translation>
    </message>
    <message>
        <source>longest so far (rounds)</source>
        <translation>bisher längste (Runden)</translation>
    </message>
    <message>
        <source>of all %1 workers</source>
        <translation>von allen %1 Workern</translation>
    </message>
    <message>
        <source>round</source>
        <translation>Runde</translation>
    </message>
    <message>
        <source>rounds in a row</source>
        <translation>Runden hintereinander</translation>
    </message>
    <message>
        <source>This chart applies only to eager-SGD: solo, majority or quorum.</source>
        <translation>Dieses Diagramm gilt nur für Eager-SGD: Solo, Mehrheit oder Quorum.</translation>
    </message>
    <message>
        <source>streaks of at least this length (%)</source>
        <translation>Anteil mindestens so langer Serien (%)</translation>
    </message>
    <message>
        <source>predicted for random arrival order (%)</source>
        <translation>vorhergesagt bei zufälliger Reihenfolge (%)</translation>
    </message>
    <message>
        <source>predicted for random arrival order</source>
        <translation>vorhergesagt bei zufälliger Reihenfolge</translation>
    </message>
    <message>
        <source>streaks of at least this length</source>
        <translation>mindestens so lange Serien</translation>
    </message>
    <message>
        <source>predicted mean for random arrival order (rounds)</source>
        <translation>vorhergesagtes Mittel bei zufälliger Reihenfolge (Runden)</translation>
    </message>
    <message>
        <source>Run eager-SGD to see how many workers were ready in each round.</source>
        <translation>Starten Sie Eager-SGD, um zu sehen, wie viele Worker in jeder Runde bereit waren.</translation>
    </message>
    <message>
        <source>ready workers per round; mean %1 of %2</source>
        <translation>bereite Worker pro Runde; Mittel %1 von %2</translation>
    </message>
    <message>
        <source>Run eager-SGD to see how many rounds in a row each worker is late.</source>
        <translation>Starten Sie Eager-SGD, um zu sehen, wie viele Runden in Folge jeder Worker zu spät ist.</translation>
    </message>
    <message>
        <source>Run eager-SGD to see the most consecutive rounds that a worker has missed.</source>
        <translation>Starten Sie Eager-SGD, um die längste Folge verpasster Runden eines Workers zu sehen.</translation>
    </message>
    <message>
        <source>limit: %1 missed rounds</source>
        <translation>Limit: %1 verpasste Runden</translation>
    </message>
    <message>
        <source>longest possible (full sync every %1 rounds)</source>
        <translation>Grenze: jede %1. Runde wartet auf alle</translation>
    </message>
    <message>
        <source>Streak length (rounds)</source>
        <translation>Länge der Serie (Runden)</translation>
    </message>
    <message>
        <source>Longest streak (rounds)</source>
        <translation>Längste Serie (Runden)</translation>
    </message>
    <message>
        <source>predicted if workers start together</source>
        <translation>vorhergesagt, wenn alle zugleich beginnen</translation>
    </message>
    <message>
        <source>No late streak has ended. Longest so far: %1 rounds.</source>
        <translation>Noch keine späte Serie ist zu Ende. Die längste bisher: %1 Runden.</translation>
    </message>
    <message>
        <source>all workers; longest so far: %1 rounds</source>
        <translation>alle Worker, längste bisher %1 Runden</translation>
    </message>
</context>
<context>
    <name>EndingText</name>
    <message>
        <source>unfinished after %1</source>
        <translation>nicht beendet, bisher %1</translation>
    </message>
    <message>
        <source>diverged after %1</source>
        <translation>divergiert, Länge %1</translation>
    </message>
    <message>
        <source>stopped after %1</source>
        <translation>gestoppt, Länge %1</translation>
    </message>
    <message>
        <source>failed after %1</source>
        <translation>fehlgeschlagen, Länge %1</translation>
    </message>
    <message>
        <source>at least %1</source>
        <translation>mindestens %1</translation>
    </message>
</context>
<context>
    <name>Engine</name>
    <message>
        <source> (asynchronous workers count their steps separately).</source>
        <translation> (asynchrone Worker zählen ihre Schritte getrennt).</translation>
    </message>
    <message>
        <source>%1 %2 instead of %3</source>
        <translation>%1 %2 statt %3</translation>
    </message>
    <message>
        <source>%1 (%2 per full epoch)</source>
        <translation>%1 (%2 pro voller Epoche)</translation>
    </message>
    <message>
        <source>%1 (%2 per step)</source>
        <translation>%1 (%2 pro Schritt)</translation>
    </message>
    <message>
        <source>%1 allreduce</source>
        <translation>%1 Allreduce</translation>
    </message>
    <message>
        <source>%1 before training began</source>
        <translation>%1 vor Beginn des Trainings</translation>
    </message>
    <message>
        <source>%1 between replicas</source>
        <translation>%1 zwischen Replikaten</translation>
    </message>
    <message>
        <source>%1 between stages</source>
        <translation>%1 zwischen Stufen</translation>
    </message>
    <message>
        <source>%1 between stages or replicas</source>
        <translation>%1 zwischen Stufen oder Replikaten</translation>
    </message>
    <message>
        <source>%1 bubble</source>
        <translation>%1 Blase</translation>
    </message>
    <message>
        <source>%1 cannot be restarted: no surviving worker can send it the weights</source>
        <translation>%1 kann nicht neu gestartet werden: Kein überlebender Worker kann die Gewichte senden</translation>
    </message>
    <message>
        <source>%1 communication</source>
        <translation>%1 Kommunikation</translation>
    </message>
    <message>
        <source>%1 compute</source>
        <translation>%1 Rechnen</translation>
    </message>
    <message>
        <source>%1 corrections</source>
        <translation>%1 Korrekturen</translation>
    </message>
    <message>
        <source>%1 could not be restarted: %2; the others continue without it</source>
        <translation>%1 konnte nicht neu gestartet werden: %2; die anderen machen ohne ihn weiter</translation>
    </message>
    <message>
        <source>%1 days</source>
        <translation>%1 Tage</translation>
    </message>
    <message>
        <source>%1 did not occur</source>
        <translation>%1 ist nicht eingetreten</translation>
    </message>
    <message>
        <source>%1 did not occur: the run ended first</source>
        <translation>%1 ist nicht eingetreten: Der Lauf endete vorher</translation>
    </message>
    <message>
        <source>%1 did not report its last events, so its totals may be too low</source>
        <translation>%1 hat seine letzten Ereignisse nicht gemeldet, daher können seine Summen zu niedrig sein</translation>
    </message>
    <message>
        <source>%1 does not fit on %2 in any layout.</source>
        <translation>%1 passt in keinem Layout auf %2.</translation>
    </message>
    <message>
        <source>%1 entries</source>
        <translation>%1 Einträge</translation>
    </message>
    <message>
        <source>%1 events did not reach the coordinator, so the run&apos;s totals may be too low</source>
        <translation>%1 Ereignisse haben den Koordinator nicht erreicht, daher können die Summen zu niedrig sein</translation>
    </message>
    <message>
        <source>%1 exited with this error output: %2</source>
        <translation>%1 endete mit dieser Fehlerausgabe: %2</translation>
    </message>
    <message>
        <source>%1 fits on %2. Best layout that is not tight: %3, with %4 per GPU and about %5 per step.</source>
        <translation>%1 passt auf %2. Bestes Layout, das nicht knapp ist: %3, mit %4 pro GPU und etwa %5 pro Schritt.</translation>
    </message>
    <message>
        <source>%1 fits on %2. Best: %3, with %4 per GPU and about %5 per step.</source>
        <translation>%1 passt auf %2. Am besten: %3, mit %4 pro GPU und etwa %5 pro Schritt.</translation>
    </message>
    <message>
        <source>%1 has been silent for %2 s: %3</source>
        <translation>%1 antwortet seit %2 s nicht: %3</translation>
    </message>
    <message>
        <source>%1 has died. As long as %2 is frozen, training cannot continue</source>
        <translation>%1 ist ausgefallen. Solange %2 eingefroren ist, kann das Training nicht weitergehen</translation>
    </message>
    <message>
        <source>%1 has ended (%2)</source>
        <translation>%1 ist ausgefallen (%2)</translation>
    </message>
    <message>
        <source>%1 has ended (%2) in step %3</source>
        <translation>%1 ist in Schritt %3 ausgefallen (%2)</translation>
    </message>
    <message>
        <source>%1 hops</source>
        <translation>%1 Hops</translation>
    </message>
    <message>
        <source>%1 in step %2</source>
        <translation>%1 in Schritt %2</translation>
    </message>
    <message>
        <source>%1 is back to normal speed.</source>
        <translation>%1 rechnet wieder mit normalem Tempo.</translation>
    </message>
    <message>
        <source>%1 is frozen.</source>
        <translation>%1 ist eingefroren.</translation>
    </message>
    <message>
        <source>%1 is killed.</source>
        <translation>%1 wurde beendet.</translation>
    </message>
    <message>
        <source>%1 is now %2.</source>
        <translation>%1 ist jetzt %2.</translation>
    </message>
    <message>
        <source>%1 is resumed.</source>
        <translation>%1 wird fortgesetzt.</translation>
    </message>
    <message>
        <source>%1 is stopped by a signal such as SIGSTOP</source>
        <translation>%1 ist durch ein Signal wie SIGSTOP angehalten</translation>
    </message>
    <message>
        <source>%1 is tight on %2: it may fit with fused kernels.</source>
        <translation>%1 ist auf %2 knapp: Mit fusionierten Kerneln kann es passen.</translation>
    </message>
    <message>
        <source>%1 is waiting for a message that will never be sent</source>
        <translation>%1 wartet auf eine Nachricht, die nie gesendet wird</translation>
    </message>
    <message>
        <source>%1 latency</source>
        <translation>%1 Latenz</translation>
    </message>
    <message>
        <source>%1 less</source>
        <translation>%1 weniger</translation>
    </message>
    <message>
        <source>%1 local steps</source>
        <translation>%1 lokale Schritte</translation>
    </message>
    <message>
        <source>%1 micro-batches, not %2</source>
        <translation>%1 Mikro-Batches statt %2</translation>
    </message>
    <message>
        <source>%1 more</source>
        <translation>%1 mehr</translation>
    </message>
    <message>
        <source>%1 overlap</source>
        <translation>%1 Überlappung</translation>
    </message>
    <message>
        <source>%1 per global batch</source>
        <translation>%1 pro globalem Batch</translation>
    </message>
    <message>
        <source>%1 per local step</source>
        <translation>%1 pro lokalem Schritt</translation>
    </message>
    <message>
        <source>%1 per step</source>
        <translation>%1 pro Schritt</translation>
    </message>
    <message>
        <source>%1 queueing</source>
        <translation>%1 Warteschlange</translation>
    </message>
    <message>
        <source>%1 recomputation</source>
        <translation>%1 Neuberechnung</translation>
    </message>
    <message>
        <source>%1 replicas do not divide the global batch of %2</source>
        <translation>%1 Replikate teilen den globalen Batch von %2 nicht</translation>
    </message>
    <message>
        <source>%1 replicas, half the steps</source>
        <translation>%1 Replikate, halbe Schrittzahl</translation>
    </message>
    <message>
        <source>%1 rounds</source>
        <translation>%1 Runden</translation>
    </message>
    <message>
        <source>%1 sending</source>
        <translation>%1 Senden</translation>
    </message>
    <message>
        <source>%1 server update</source>
        <translation>%1 Server-Update</translation>
    </message>
    <message>
        <source>%1 servers, one shard each</source>
        <translation>%1 Server, je ein Shard</translation>
    </message>
    <message>
        <source>%1 slowdown</source>
        <translation>%1 langsamer</translation>
    </message>
    <message>
        <source>%1 steps</source>
        <translation>%1 Schritte</translation>
    </message>
    <message>
        <source>%1 such steps, without restarts or checkpoints.</source>
        <translation>%1 solche Schritte, ohne Neustarts und Checkpoints.</translation>
    </message>
    <message>
        <source>%1 takes %2 times as long to compute.</source>
        <translation>%1 braucht zum Rechnen %2-mal so lange.</translation>
    </message>
    <message>
        <source>%1 tensor allreduces</source>
        <translation>%1 Tensor-Allreduces</translation>
    </message>
    <message>
        <source>%1 time to %2 accuracy</source>
        <translation>%1 Zeit bis %2 Genauigkeit</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1 an %2</translation>
    </message>
    <message>
        <source>%1 transfers</source>
        <translation>%1 Übertragungen</translation>
    </message>
    <message>
        <source>%1 uneven split</source>
        <translation>%1 ungleiche Aufteilung</translation>
    </message>
    <message>
        <source>%1 waiting</source>
        <translation>%1 Warten</translation>
    </message>
    <message>
        <source>%1 waiting for W%2</source>
        <translation>%1 Warten auf W%2</translation>
    </message>
    <message>
        <source>%1 waiting for the slowest worker</source>
        <translation>%1 Warten auf den langsamsten Worker</translation>
    </message>
    <message>
        <source>%1 was frozen, and no resume is scheduled</source>
        <translation>%1 wurde eingefroren, und kein Fortsetzen ist geplant</translation>
    </message>
    <message>
        <source>%1 was killed by an injected fault</source>
        <translation>%1 wurde durch einen injizierten Fehler beendet</translation>
    </message>
    <message>
        <source>%1 was restarted (with %2&apos;s weights); it rejoins at step %3</source>
        <translation>%1 wurde mit den Gewichten von %2 neu gestartet; Wiedereinstieg in Schritt %3</translation>
    </message>
    <message>
        <source>%1 was restarted, but the run ended before it could rejoin.</source>
        <translation>%1 wurde neu gestartet, aber der Lauf endete vor dem Wiedereinstieg.</translation>
    </message>
    <message>
        <source>%1 will never occur: the run has %2 steps, counted from %3</source>
        <translation>%1 wird nie eintreten: Der Lauf hat %2 Schritte, gezählt ab %3</translation>
    </message>
    <message>
        <source>%1 workers</source>
        <translation>%1 Worker</translation>
    </message>
    <message>
        <source>%1, recompute %2 of the layers</source>
        <translation>%1, %2 der Schichten neu berechnet</translation>
    </message>
    <message>
        <source>%1, same global batch</source>
        <translation>%1, gleicher globaler Batch</translation>
    </message>
    <message>
        <source>%1, selective (saves no memory)</source>
        <translation>%1, selektiv (spart keinen Speicher)</translation>
    </message>
    <message>
        <source>%1; %2, and without %3 the other workers cannot recover</source>
        <translation>%1; %2, und ohne %3 können die anderen Worker nicht fortfahren</translation>
    </message>
    <message>
        <source>%1; no workers remain.</source>
        <translation>%1; kein Worker war mehr übrig.</translation>
    </message>
    <message>
        <source>%1; the others continue from step %2 without it.</source>
        <translation>%1; die anderen machen ab Schritt %2 ohne ihn weiter.</translation>
    </message>
    <message>
        <source>%1; the others continue without it.</source>
        <translation>%1; die anderen machen ohne ihn weiter.</translation>
    </message>
    <message>
        <source>%1; the run cannot continue without it.</source>
        <translation>%1; ohne ihn kann der Lauf nicht weitergehen.</translation>
    </message>
    <message>
        <source>%1; the run ended before the other workers had recovered.</source>
        <translation>%1; der Lauf endete, bevor die anderen Worker fortfahren konnten.</translation>
    </message>
    <message>
        <source>, or </source>
        <translation> oder </translation>
    </message>
    <message>
        <source>1 hop</source>
        <translation>1 Hop</translation>
    </message>
    <message>
        <source>1 round</source>
        <translation>1 Runde</translation>
    </message>
    <message>
        <source>1 step</source>
        <translation>1 Schritt</translation>
    </message>
    <message>
        <source>1 transfer</source>
        <translation>1 Übertragung</translation>
    </message>
    <message>
        <source>1 worker</source>
        <translation>1 Worker</translation>
    </message>
    <message>
        <source>A global batch of %1 would allow more replicas and a higher MFU.</source>
        <translation>Ein globaler Batch von %1 erlaubte mehr Replikate und eine höhere MFU.</translation>
    </message>
    <message>
        <source>A later run would not fit into the memory of real GPUs.</source>
        <translation>Ein weiterer Lauf würde nicht in den Speicher echter GPUs passen.</translation>
    </message>
    <message>
        <source>A message (%1 of step %2) from %3 to %4 is lost.</source>
        <translation>Eine Nachricht (%1 aus Schritt %2) von %3 an %4 ist verloren.</translation>
    </message>
    <message>
        <source>A run was changed while it trained, so its accuracy belongs to no single setting.</source>
        <translation>Ein Lauf wurde während des Trainings geändert, daher gehört seine Genauigkeit zu keiner einzelnen Einstellung.</translation>
    </message>
    <message>
        <source>Activations and buffers need another %1 to %2.</source>
        <translation>Aktivierungen und Puffer brauchen weitere %1 bis %2.</translation>
    </message>
    <message>
        <source>All times are calibrated by the factor %1.</source>
        <translation>Alle Zeiten sind mit dem Faktor %1 kalibriert.</translation>
    </message>
    <message>
        <source>As a result, the run cannot continue.</source>
        <translation>Daher kann der Lauf nicht weitergehen.</translation>
    </message>
    <message>
        <source>At least one run was stopped or failed before it finished.</source>
        <translation>Mindestens ein Lauf wurde vorzeitig gestoppt oder ist fehlgeschlagen.</translation>
    </message>
    <message>
        <source>Attention adds %1 at this sequence length.</source>
        <translation>Attention kostet bei dieser Sequenzlänge %1 mehr.</translation>
    </message>
    <message>
        <source>Batch size %1, not %2</source>
        <translation>Batchgröße %1 statt %2</translation>
    </message>
    <message>
        <source>Compress gradients</source>
        <translation>Kompression</translation>
    </message>
    <message>
        <source>Compression is assumed to cost no time.</source>
        <translation>Es wird angenommen, dass die Kompression keine Zeit kostet.</translation>
    </message>
    <message>
        <source>Each hop adds %1 of latency.</source>
        <translation>Jeder Hop kostet zusätzlich %1 Latenz.</translation>
    </message>
    <message>
        <source>Each of its %1 micro-batches would have to hide a whole exchange.</source>
        <translation>Jeder seiner %1 Mikro-Batches müsste einen ganzen Austausch verdecken.</translation>
    </message>
    <message>
        <source>Embedding lookups, biases and norms need no matrix product.</source>
        <translation>Embedding-Zugriffe, Biases und Normen brauchen kein Matrixprodukt.</translation>
    </message>
    <message>
        <source>Equal work</source>
        <translation>Gleiche Arbeit</translation>
    </message>
    <message>
        <source>Exchange once</source>
        <translation>Einmal austauschen</translation>
    </message>
    <message>
        <source>FLOPs in total</source>
        <translation>FLOPs insgesamt</translation>
    </message>
    <message>
        <source>FLOPs per step</source>
        <translation>FLOPs pro Schritt</translation>
    </message>
    <message>
        <source>FLOPs per token</source>
        <translation>FLOPs pro Token</translation>
    </message>
    <message>
        <source>Faster processors</source>
        <translation>Schnellere Prozessoren</translation>
    </message>
    <message>
        <source>Gradient allreduce</source>
        <translation>Allreduce der Gradienten</translation>
    </message>
    <message>
        <source>Gradient reduce-scatter</source>
        <translation>Reduce-Scatter der Gradienten</translation>
    </message>
    <message>
        <source>Half the latency</source>
        <translation>Halbe Latenz</translation>
    </message>
    <message>
        <source>If no call needs another&apos;s result, which a replay cannot know: %1.</source>
        <translation>Falls kein Aufruf das Ergebnis eines anderen braucht, was eine Wiedergabe nicht wissen kann: %1.</translation>
    </message>
    <message>
        <source>Ignored by all layouts: %1.</source>
        <translation>Von allen Layouts ignoriert: %1.</translation>
    </message>
    <message>
        <source>Ignored by layouts that split the model: %1.</source>
        <translation>Von Layouts ignoriert, die das Modell aufteilen: %1.</translation>
    </message>
    <message>
        <source>Instant data loading</source>
        <translation>Laden ohne Wartezeit</translation>
    </message>
    <message>
        <source>It does not overlap communication.</source>
        <translation>Es überlappt die Kommunikation nicht.</translation>
    </message>
    <message>
        <source>It includes %1 of recomputation.</source>
        <translation>Darin sind %1 Neuberechnung enthalten.</translation>
    </message>
    <message>
        <source>It is not significantly faster than this change: %1.</source>
        <translation>Das ist nicht signifikant schneller als diese Änderung: %1.</translation>
    </message>
    <message>
        <source>It would fit %1.</source>
        <translation>Es würde passen: %1.</translation>
    </message>
    <message>
        <source>Layouts within 15 % are a tie.</source>
        <translation>Layouts innerhalb von 15 % liegen gleichauf.</translation>
    </message>
    <message>
        <source>Leave out the straggler</source>
        <translation>Straggler weglassen</translation>
    </message>
    <message>
        <source>MFU refers to the 16-bit peak.</source>
        <translation>Die MFU bezieht sich auf die 16-Bit-Spitzenleistung.</translation>
    </message>
    <message>
        <source>Mean of %1 phases.</source>
        <translation>Mittel aus %1 Phasen.</translation>
    </message>
    <message>
        <source>Merge small calls</source>
        <translation>Kleine Aufrufe bündeln</translation>
    </message>
    <message>
        <source>Message between stages</source>
        <translation>Nachricht zwischen Stufen</translation>
    </message>
    <message>
        <source>Model state per GPU</source>
        <translation>Modellzustand pro GPU</translation>
    </message>
    <message>
        <source>Neither more GPUs nor shorter sequences alone would help.</source>
        <translation>Weder mehr GPUs noch kürzere Sequenzen allein würden helfen.</translation>
    </message>
    <message>
        <source>No change that keeps the training saves time.</source>
        <translation>Keine Änderung, die das Training beibehält, spart Zeit.</translation>
    </message>
    <message>
        <source>No layout fits.</source>
        <translation>Kein Layout passt.</translation>
    </message>
    <message>
        <source>No slow links</source>
        <translation>Keine langsamen Links</translation>
    </message>
    <message>
        <source>No stragglers</source>
        <translation>Keine Straggler</translation>
    </message>
    <message>
        <source>On published runs, the median error of these times was 11 to 21 %.</source>
        <translation>Bei veröffentlichten Läufen lag der Median des Fehlers dieser Zeiten bei 11 bis 21 %.</translation>
    </message>
    <message>
        <source>One run is in progress or was interrupted, so its results are partial.</source>
        <translation>Ein Lauf läuft noch oder wurde unterbrochen, daher sind seine Ergebnisse unvollständig.</translation>
    </message>
    <message>
        <source>One run was forked from an earlier run. Its steps and times start at the fork, but its epoch count includes the earlier run.</source>
        <translation>Ein Lauf wurde von einem früheren abgezweigt. Seine Schritte und Zeiten beginnen dort, seine Epochen schließen den früheren Lauf ein.</translation>
    </message>
    <message>
        <source>One run was timed on real hardware, but the other was emulated or simulated.</source>
        <translation>Ein Lauf wurde auf echter Hardware gemessen, der andere emuliert oder simuliert.</translation>
    </message>
    <message>
        <source>One seed cannot show which change reduces the time to %1 accuracy.</source>
        <translation>Ein Seed kann nicht zeigen, welche Änderung die Zeit bis %1 Genauigkeit verkürzt.</translation>
    </message>
    <message>
        <source>Only %1</source>
        <translation>Nur %1</translation>
    </message>
    <message>
        <source>Only the last of its %1 micro-batches can hide the exchange.</source>
        <translation>Nur der letzte seiner %1 Mikro-Batches kann den Austausch verdecken.</translation>
    </message>
    <message>
        <source>Over %1 other seeds, it saves %2 %3 (95 % confidence).</source>
        <translation>Über %1 weitere Seeds spart das %2 %3 (95 % Konfidenz).</translation>
    </message>
    <message>
        <source>Overlap across steps</source>
        <translation>Schritte überlappen</translation>
    </message>
    <message>
        <source>Overlap communication</source>
        <translation>Überlappung</translation>
    </message>
    <message>
        <source>Pipeline bubble</source>
        <translation>Pipeline-Blase</translation>
    </message>
    <message>
        <source>Reliable links</source>
        <translation>Zuverlässige Links</translation>
    </message>
    <message>
        <source>Ringside adds attention and idle time, and ends at an MFU of %1.</source>
        <translation>Ringside zählt Attention und Leerlauf hinzu und kommt auf eine MFU von %1.</translation>
    </message>
    <message>
        <source>Ringside counts attention.</source>
        <translation>Ringside zählt Attention mit.</translation>
    </message>
    <message>
        <source>Ringside uses the exchange above, and its own compute time.</source>
        <translation>Ringside rechnet mit dem Austausch oben und seiner eigenen Rechenzeit.</translation>
    </message>
    <message>
        <source>Schedule: %1</source>
        <translation>Schedule: %1</translation>
    </message>
    <message>
        <source>Step time</source>
        <translation>Schrittzeit</translation>
    </message>
    <message>
        <source>Tensor allreduce</source>
        <translation>Tensor-Allreduce</translation>
    </message>
    <message>
        <source>The GPUs compute at the given MFU of %1.</source>
        <translation>Die GPUs rechnen mit der vorgegebenen MFU von %1.</translation>
    </message>
    <message>
        <source>The best layout trains for %1 in all.</source>
        <translation>Gesamte Trainingszeit des besten Layouts: %1.</translation>
    </message>
    <message>
        <source>The calibration multiplies all times by %1.</source>
        <translation>Die Kalibrierung multipliziert alle Zeiten mit %1.</translation>
    </message>
    <message>
        <source>The emulated cluster has resumed.</source>
        <translation>Der emulierte Cluster läuft weiter.</translation>
    </message>
    <message>
        <source>The emulated cluster is paused.</source>
        <translation>Der emulierte Cluster ist pausiert.</translation>
    </message>
    <message>
        <source>The first run would not fit into the memory of real GPUs.</source>
        <translation>Der erste Lauf würde nicht in den Speicher echter GPUs passen.</translation>
    </message>
    <message>
        <source>The gradient of %1 was set to NaN.</source>
        <translation>Der Gradient von %1 wurde auf NaN gesetzt.</translation>
    </message>
    <message>
        <source>The last stage also computes the output layer, so the others wait for it. Communication lengthens the step.</source>
        <translation>Die letzte Stufe berechnet auch die Ausgabeschicht, daher warten die anderen auf sie. Kommunikation verlängert den Schritt.</translation>
    </message>
    <message>
        <source>The last term is %1.</source>
        <translation>Der letzte Term ist %1.</translation>
    </message>
    <message>
        <source>The layout %1 has room for %2 more bytes per parameter; DeepSpeed&apos;s BF16 optimizer needed 6 to 10 more.</source>
        <translation>Das Layout %1 hat Platz für %2 weitere Bytes pro Parameter; der BF16-Optimierer von DeepSpeed brauchte 6 bis 10 mehr.</translation>
    </message>
    <message>
        <source>The link between %1 and %2 is cut.</source>
        <translation>Der Link zwischen %1 und %2 ist getrennt.</translation>
    </message>
    <message>
        <source>The link between %1 and %2 is restored.</source>
        <translation>Die Verbindung zwischen %1 und %2 ist wiederhergestellt.</translation>
    </message>
    <message>
        <source>The link reaches %1 of this rate, and each hop adds %2.</source>
        <translation>Der Link erreicht %1 dieser Rate, und jeder Hop kostet zusätzlich %2.</translation>
    </message>
    <message>
        <source>The runs have different global batches, so they make different numbers of updates per epoch. This alone changes loss and accuracy.</source>
        <translation>Die Läufe haben verschiedene globale Batches und damit verschieden viele Updates pro Epoche. Schon das verändert Loss und Genauigkeit.</translation>
    </message>
    <message>
        <source>The runs processed different numbers of samples, so their total times and accuracies are not directly comparable.</source>
        <translation>Die Läufe haben unterschiedlich viele Samples verarbeitet; Gesamtzeiten und Genauigkeiten sind daher nicht direkt vergleichbar.</translation>
    </message>
    <message>
        <source>The runs train different models, which affects their traffic and accuracy.</source>
        <translation>Die Läufe trainieren verschiedene Modelle, was Datenverkehr und Genauigkeit beeinflusst.</translation>
    </message>
    <message>
        <source>The runs use different datasets, so their losses and accuracies are not comparable.</source>
        <translation>Die Läufe verwenden verschiedene Datensätze, daher sind Verlust und Genauigkeit nicht vergleichbar.</translation>
    </message>
    <message>
        <source>The runs were measured on different machines or Ringside versions.</source>
        <translation>Sie wurden auf verschiedenen Rechnern oder mit verschiedenen Programmversionen gemessen.</translation>
    </message>
    <message>
        <source>The same with attention</source>
        <translation>Dasselbe mit Attention</translation>
    </message>
    <message>
        <source>The textbook value is at the peak rate. Ringside estimates an MFU of %1.</source>
        <translation>Der Lehrbuchwert gilt bei Spitzenleistung. Ringside schätzt eine MFU von %1.</translation>
    </message>
    <message>
        <source>These are the median worker&apos;s times, %1.</source>
        <translation>Dies sind die Zeiten des Median-Workers, %1.</translation>
    </message>
    <message>
        <source>These times are %1.</source>
        <translation>Diese Zeiten sind %1.</translation>
    </message>
    <message>
        <source>This is the fullest stage. Activations and buffers need another %1 to %2.</source>
        <translation>Dies ist die vollste Stufe. Aktivierungen und Puffer brauchen weitere %1 bis %2.</translation>
    </message>
    <message>
        <source>This layout has %1.</source>
        <translation>Dieses Layout hat %1.</translation>
    </message>
    <message>
        <source>Timing is random, and no change that keeps the training saves significant time.</source>
        <translation>Die Zeiten sind zufällig, und keine Änderung, die das Training beibehält, spart signifikant Zeit.</translation>
    </message>
    <message>
        <source>Tokens per GPU that hide the exchange</source>
        <translation>Tokens pro GPU, die den Austausch verdecken</translation>
    </message>
    <message>
        <source>Training time</source>
        <translation>Trainingsdauer</translation>
    </message>
    <message>
        <source>Twice the bandwidth</source>
        <translation>Doppelte Bandbreite</translation>
    </message>
    <message>
        <source>Twice the servers</source>
        <translation>Doppelt so viele Server</translation>
    </message>
    <message>
        <source>Twice the workers</source>
        <translation>Doppelt so viele Worker</translation>
    </message>
    <message>
        <source>Weight allgather</source>
        <translation>Allgather der Gewichte</translation>
    </message>
    <message>
        <source>Where recompute is full, it covers %1 of the layers.</source>
        <translation>Volle Neuberechnung betrifft %1 der Schichten.</translation>
    </message>
    <message>
        <source>With a global batch of %1, %2 is fastest: %3 per step and %4 per worker.</source>
        <translation>Bei einem globalen Batch von %1 ist %2 am schnellsten: %3 pro Schritt und %4 pro Worker.</translation>
    </message>
    <message>
        <source>Without changing the training: %1.</source>
        <translation>Ohne das Training zu ändern: %1.</translation>
    </message>
    <message>
        <source>Without sharding or a split, each GPU would need %1 for the model state alone, and at least %2 in all.</source>
        <translation>Ohne Sharding oder Aufteilung bräuchte jede GPU %1 allein für den Modellzustand und insgesamt mindestens %2.</translation>
    </message>
    <message>
        <source>Worker %1 at normal speed</source>
        <translation>Worker %1 normal schnell</translation>
    </message>
    <message>
        <source>a fault dropped a message of step %1 from %2 to %3, and the workers are waiting for that message</source>
        <translation>ein Fehler hat eine Nachricht aus Schritt %1 von %2 an %3 verworfen, und die Worker warten auf sie</translation>
    </message>
    <message>
        <source>a hidden layer has fewer than %1 units</source>
        <translation>eine verborgene Schicht hat weniger als %1 Einheiten</translation>
    </message>
    <message>
        <source>a node</source>
        <translation>ein Knoten</translation>
    </message>
    <message>
        <source>a smaller bubble</source>
        <translation>eine kleinere Blase</translation>
    </message>
    <message>
        <source>a smaller global batch</source>
        <translation>kleinerer globaler Batch</translation>
    </message>
    <message>
        <source>accumulating to the same global batch</source>
        <translation>akkumuliert zum selben globalen Batch</translation>
    </message>
    <message>
        <source>after %1 steps</source>
        <translation>nach %1 Schritten</translation>
    </message>
    <message>
        <source>all workers that held a copy of the weights have died</source>
        <translation>alle Worker mit einer Kopie der Gewichte sind ausgefallen</translation>
    </message>
    <message>
        <source>an injected fault set the gradient of %1 to NaN in step %2</source>
        <translation>ein injizierter Fehler hat den Gradienten von %1 in Schritt %2 auf NaN gesetzt</translation>
    </message>
    <message>
        <source>approximate (from %1 steps of %2 workers)</source>
        <translation>genähert (aus %1 Schritten mit %2 Workern)</translation>
    </message>
    <message>
        <source>approximate (not simulated)</source>
        <translation>genähert (nicht simuliert)</translation>
    </message>
    <message>
        <source>as fast as the others</source>
        <translation>so schnell wie die anderen</translation>
    </message>
    <message>
        <source>at %1</source>
        <translation>bei %1</translation>
    </message>
    <message>
        <source>at %1 s of cluster time</source>
        <translation>bei %1 s Clusterzeit</translation>
    </message>
    <message>
        <source>at step %1</source>
        <translation>in Schritt %1</translation>
    </message>
    <message>
        <source>change</source>
        <translation>Änderung</translation>
    </message>
    <message>
        <source>compute times that vary like video lengths</source>
        <translation>Rechenzeiten, die wie Videolängen streuen</translation>
    </message>
    <message>
        <source>delay that grows with the rank</source>
        <translation>Verzögerung, die mit dem Rang wächst</translation>
    </message>
    <message>
        <source>different weight updates</source>
        <translation>andere Updates</translation>
    </message>
    <message>
        <source>equal compute times</source>
        <translation>gleiche Rechenzeiten</translation>
    </message>
    <message>
        <source>exited with code %1</source>
        <translation>mit Code %1 beendet</translation>
    </message>
    <message>
        <source>fault</source>
        <translation>Störung</translation>
    </message>
    <message>
        <source>first layers are reduced first</source>
        <translation>erste Schichten zuerst reduzieren</translation>
    </message>
    <message>
        <source>fits</source>
        <translation>passt</translation>
    </message>
    <message>
        <source>half the compute time</source>
        <translation>halbe Rechenzeit</translation>
    </message>
    <message>
        <source>half the steps</source>
        <translation>halb so viele Schritte</translation>
    </message>
    <message>
        <source>interleaved</source>
        <translation>verschachtelt</translation>
    </message>
    <message>
        <source>interrupted</source>
        <translation>unterbrochen</translation>
    </message>
    <message>
        <source>its process is running or waiting for a CPU</source>
        <translation>Der Prozess läuft oder wartet auf eine CPU</translation>
    </message>
    <message>
        <source>its process is sleeping</source>
        <translation>Der Prozess schläft</translation>
    </message>
    <message>
        <source>its process is waiting for disk I/O</source>
        <translation>Der Prozess wartet auf den Datenträger</translation>
    </message>
    <message>
        <source>its process state cannot be read</source>
        <translation>Der Zustand des Prozesses ist nicht lesbar</translation>
    </message>
    <message>
        <source>killed (out of memory?)</source>
        <translation>beendet (Speicher voll?)</translation>
    </message>
    <message>
        <source>killed by %1</source>
        <translation>durch %1 beendet</translation>
    </message>
    <message>
        <source>killed by an injected fault</source>
        <translation>durch eine Störung beendet</translation>
    </message>
    <message>
        <source>layer by layer</source>
        <translation>Schicht für Schicht</translation>
    </message>
    <message>
        <source>link</source>
        <translation>Link</translation>
    </message>
    <message>
        <source>machine</source>
        <translation>Rechner</translation>
    </message>
    <message>
        <source>needs %1 layers, but the model has %2</source>
        <translation>braucht %1 Schichten, aber das Modell hat %2</translation>
    </message>
    <message>
        <source>never</source>
        <translation>nie</translation>
    </message>
    <message>
        <source>no difference</source>
        <translation>kein Unterschied</translation>
    </message>
    <message>
        <source>no jitter or packet loss</source>
        <translation>ohne Jitter und Paketverlust</translation>
    </message>
    <message>
        <source>no worker has finished a step for %1 s; waiting for %2</source>
        <translation>seit %1 s hat kein Worker einen Schritt beendet; gewartet wird auf %2</translation>
    </message>
    <message>
        <source>none</source>
        <translation>keine</translation>
    </message>
    <message>
        <source>occasional slow phases</source>
        <translation>zeitweise langsam</translation>
    </message>
    <message>
        <source>off</source>
        <translation>aus</translation>
    </message>
    <message>
        <source>on</source>
        <translation>an</translation>
    </message>
    <message>
        <source>on %1 GPUs</source>
        <translation>auf %1 GPUs</translation>
    </message>
    <message>
        <source>on all links</source>
        <translation>auf allen Links</translation>
    </message>
    <message>
        <source>on all ranks</source>
        <translation>auf allen Rängen</translation>
    </message>
    <message>
        <source>one call per line</source>
        <translation>ein Aufruf pro Zeile</translation>
    </message>
    <message>
        <source>over the memory limit</source>
        <translation>über der Speichergrenze</translation>
    </message>
    <message>
        <source>per %1 sequences</source>
        <translation>pro %1 Sequenzen</translation>
    </message>
    <message>
        <source>per epoch</source>
        <translation>pro Epoche</translation>
    </message>
    <message>
        <source>per sequence</source>
        <translation>pro Sequenz</translation>
    </message>
    <message>
        <source>per step</source>
        <translation>pro Schritt</translation>
    </message>
    <message>
        <source>per update: no_sync()</source>
        <translation>pro Update: no_sync()</translation>
    </message>
    <message>
        <source>predicted</source>
        <translation>vorhergesagt</translation>
    </message>
    <message>
        <source>random stragglers</source>
        <translation>zufällige Straggler</translation>
    </message>
    <message>
        <source>recompute</source>
        <translation>Recompute</translation>
    </message>
    <message>
        <source>recording has stopped, but training continues: %1</source>
        <translation>die Aufzeichnung ist beendet, aber das Training geht weiter: %1</translation>
    </message>
    <message>
        <source>rotating delays</source>
        <translation>rotierende Verzögerungen</translation>
    </message>
    <message>
        <source>same weight updates</source>
        <translation>gleiche Updates</translation>
    </message>
    <message>
        <source>selective</source>
        <translation>selektiv</translation>
    </message>
    <message>
        <source>simulated</source>
        <translation>simuliert</translation>
    </message>
    <message>
        <source>simulated (%1 steps)</source>
        <translation>simuliert (%1 Schritte)</translation>
    </message>
    <message>
        <source>stopped by the user</source>
        <translation>vom Benutzer gestoppt</translation>
    </message>
    <message>
        <source>stopped while rejoining, because another worker died</source>
        <translation>beim Wiedereinstieg gestoppt, weil ein anderer Worker ausfiel</translation>
    </message>
    <message>
        <source>straggler</source>
        <translation>Straggler</translation>
    </message>
    <message>
        <source>tensor parallelism needs an even number of layers</source>
        <translation>Tensorparallelität braucht eine gerade Zahl von Schichten</translation>
    </message>
    <message>
        <source>the gradient counts do not add up (applied + pending + dropped should equal computed); this is a bug in Ringside</source>
        <translation>die Zahl der angewendeten, ausstehenden und verworfenen Gradienten ergibt nicht die der berechneten; das ist ein Fehler in Ringside</translation>
    </message>
    <message>
        <source>the link between %1 and %2 was cut by an injected fault, and the workers are waiting for the blocked messages</source>
        <translation>ein injizierter Fehler hat die Verbindung zwischen %1 und %2 getrennt, und die Worker warten auf die blockierten Nachrichten</translation>
    </message>
    <message>
        <source>the most that prefetching can save</source>
        <translation>mehr spart Vorabladen nicht</translation>
    </message>
    <message>
        <source>the planned %1 of %2 %3</source>
        <translation>der geplante Fehler (%1) bei %2 %3</translation>
    </message>
    <message>
        <source>the planned change of %1 %2</source>
        <translation>die geplante Änderung von %1 %2</translation>
    </message>
    <message>
        <source>the program that started the run has exited: the window was closed, or standard input ended</source>
        <translation>das Programm, das den Lauf gestartet hat, wurde beendet: Das Fenster wurde geschlossen, oder die Standardeingabe endete</translation>
    </message>
    <message>
        <source>the replicas are not identical, although they must be with this architecture; this is a bug in Ringside</source>
        <translation>die Replikate sind nicht identisch, obwohl diese Architektur es verlangt; das ist ein Fehler in Ringside</translation>
    </message>
    <message>
        <source>the run file has grown to %1 MB; from now on it records steps, epochs and evaluations, but no individual messages</source>
        <translation>die Laufdatei ist auf %1 MB gewachsen; ab jetzt enthält sie Schritte, Epochen und Auswertungen, aber keine einzelnen Nachrichten</translation>
    </message>
    <message>
        <source>the run file has grown to %1 MB; from now on it records the messages of every tenth step only</source>
        <translation>die Laufdatei ist auf %1 MB gewachsen; ab jetzt enthält sie nur die Nachrichten jedes zehnten Schritts</translation>
    </message>
    <message>
        <source>tight</source>
        <translation>knapp</translation>
    </message>
    <message>
        <source>timed out after %1 s waiting for the nodes to %2</source>
        <translation>die Knoten waren nach %1 s noch nicht bereit (%2)</translation>
    </message>
    <message>
        <source>too big</source>
        <translation>zu groß</translation>
    </message>
    <message>
        <source>top-k, %1, assumed free</source>
        <translation>Top-k, %1, ohne Zeitaufwand</translation>
    </message>
    <message>
        <source>training diverged during calibration: the gradient is NaN</source>
        <translation>das Training ist bei der Kalibrierung divergiert: Der Gradient ist NaN</translation>
    </message>
    <message>
        <source>training diverged: the loss or gradient of %1 is NaN in step %2; try a smaller learning rate</source>
        <translation>das Training ist divergiert: Verlust oder Gradient von %1 ist in Schritt %2 NaN; eine kleinere Lernrate kann helfen</translation>
    </message>
    <message>
        <source>with recomputation</source>
        <translation>mit Neuberechnung</translation>
    </message>
    <message>
        <source>with sequences of %1 tokens</source>
        <translation>mit Sequenzen von %1 Tokens</translation>
    </message>
    <message>
        <source>The calibration of one computer is too coarse to rank changes. Run a change to measure it, or emulate a network.</source>
        <translation>Die Kalibrierung eines einzelnen Rechners ist zu grob, um Änderungen zu ordnen. Messen Sie eine Änderung mit einem Lauf oder emulieren Sie ein Netz.</translation>
    </message>
    <message>
        <source>Pipeline, %1 stages</source>
        <translation>Pipeline, %1 Stufen</translation>
    </message>
    <message>
        <source>Pipeline, %1 stages of %2 GPUs</source>
        <translation>Pipeline, %1 Stufen zu %2 GPUs</translation>
    </message>
    <message>
        <source>Tensor, %1 ranks</source>
        <translation>Tensor, %1 Ränge</translation>
    </message>
    <message>
        <source>Each collective is modelled as one message between neighbours, so GPUs can drift further apart in the timeline than real ones would.</source>
        <translation>Jede kollektive Operation ist als eine Nachricht zwischen Nachbarn modelliert, daher können GPUs in der Zeitleiste weiter auseinanderlaufen als echte.</translation>
    </message>
    <message>
        <source>Each network link delivers %1 Gbit/s: Ethernet and InfiniBand share one fitted efficiency.</source>
        <translation>Jede Netzwerkverbindung liefert %1 Gbit/s: Für Ethernet und InfiniBand gilt dieselbe angepasste Effizienz.</translation>
    </message>
    <message>
        <source>On real links, a server&apos;s small replies finish in turn, so early workers start sooner than predicted.</source>
        <translation>Auf echten Verbindungen kommen kleine Antworten des Servers nacheinander an, sodass frühe Worker eher beginnen als vorhergesagt.</translation>
    </message>
    <message>
        <source>its process is stopped</source>
        <translation>Der Prozess ist angehalten</translation>
    </message>
    <message>
        <source>%1 (not validated)</source>
        <translation>%1 (nicht validiert)</translation>
    </message>
    <message>
        <source>These times were not validated for this GPU.</source>
        <translation>Diese Zeiten wurden für diese GPU nicht validiert.</translation>
    </message>
    <message>
        <source>%1 is damaged: in table %2, row %3</source>
        <translation>%1 ist beschädigt: in Tabelle %2, Zeile %3</translation>
    </message>
    <message>
        <source>%1 could not be written: it is a folder, not a regular file.</source>
        <translation>%1 konnte nicht geschrieben werden: Es ist ein Ordner, keine gewöhnliche Datei.</translation>
    </message>
    <message>
        <source>%1 could not be written: it is not a regular file.</source>
        <translation>%1 konnte nicht geschrieben werden: Es ist keine gewöhnliche Datei.</translation>
    </message>
    <message>
        <source>%1 could not be written: %2.</source>
        <translation>%1 konnte nicht geschrieben werden: %2.</translation>
    </message>
    <message>
        <source>must be %1, got %2</source>
        <translation>muss %1 sein, nicht %2</translation>
    </message>
    <message>
        <source>must be at most %1 bytes long, got %2</source>
        <translation>darf höchstens %1 Bytes lang sein, nicht %2</translation>
    </message>
    <message>
        <source>must not contain a zero byte</source>
        <translation>darf kein Nullbyte enthalten</translation>
    </message>
    <message>
        <source>must be one line without control characters</source>
        <translation>muss eine Zeile ohne Steuerzeichen sein</translation>
    </message>
    <message>
        <source>The run file %1 could not be created: the disk is full.</source>
        <translation>Die Laufdatei %1 konnte nicht angelegt werden: Der Datenträger ist voll.</translation>
    </message>
    <message>
        <source>must be an object in braces%1, got %2</source>
        <translation>muss ein Objekt in geschweiften Klammern sein%1, ist aber %2</translation>
    </message>
    <message>
        <source>must be a number, got %1</source>
        <translation>muss eine Zahl sein, ist aber %1</translation>
    </message>
    <message>
        <source>must be true or false, got %1</source>
        <translation>muss true oder false sein, nicht %1</translation>
    </message>
    <message>
        <source>must be a quoted string, got %1</source>
        <translation>muss ein Text in Anführungszeichen sein, ist aber %1</translation>
    </message>
    <message>
        <source>must be a whole number from 0 to 18446744073709551615, got %1</source>
        <translation>muss eine ganze Zahl von 0 bis 18446744073709551615 sein, nicht %1</translation>
    </message>
    <message>
        <source>must be %1 in brackets, such as %2, got %3</source>
        <translation>muss %1 in eckigen Klammern sein, etwa %2, ist aber %3</translation>
    </message>
    <message>
        <source>a list of numbers</source>
        <translation>eine Liste von Zahlen</translation>
    </message>
    <message>
        <source>must be a number, as in %1, got %2</source>
        <translation>muss eine Zahl sein wie in %1, ist aber %2</translation>
    </message>
    <message>
        <source>must be a whole number, got %1</source>
        <translation>muss eine ganze Zahl sein, ist aber %1</translation>
    </message>
    <message>
        <source>; did you mean %1?</source>
        <translation>; meinten Sie %1?</translation>
    </message>
    <message>
        <source>%1 is not available in this version; available: %2</source>
        <translation>%1 gibt es in dieser Version nicht; möglich: %2</translation>
    </message>
    <message>
        <source>%1 is not known%2 Available: %3</source>
        <translation>%1 ist unbekannt%2 Möglich: %3</translation>
    </message>
    <message>
        <source>is not a known field; the closest is &quot;%1&quot;</source>
        <translation>ist kein bekanntes Feld; am ähnlichsten ist „%1“</translation>
    </message>
    <message>
        <source>Cannot show one of this lesson&apos;s runs because that run completed no steps.</source>
        <translation>Ein Lauf dieser Lektion lässt sich nicht zeigen, weil er keinen Schritt abgeschlossen hat.</translation>
    </message>
    <message>
        <source>%1 contains no finished run yet.</source>
        <translation>%1 enthält noch keinen abgeschlossenen Lauf.</translation>
    </message>
    <message>
        <source>%1 already exists. A report needs a new folder; choose another name.</source>
        <translation>%1 gibt es schon. Ein Bericht braucht einen neuen Ordner; wählen Sie einen anderen Namen.</translation>
    </message>
    <message>
        <source>The folder %1 cannot be created.</source>
        <translation>Der Ordner %1 lässt sich nicht anlegen.</translation>
    </message>
    <message>
        <source>%1 cannot be written: %2.</source>
        <translation>%1 lässt sich nicht schreiben: %2.</translation>
    </message>
    <message>
        <source>%1 cannot be written.</source>
        <translation>%1 lässt sich nicht schreiben.</translation>
    </message>
    <message>
        <source>%1 is truncated: %2 of %3 bytes are present.</source>
        <translation>%1 ist unvollständig: Nur %2 von %3 Bytes sind vorhanden.</translation>
    </message>
    <message>
        <source>%1 is a database of another program, not a run file.</source>
        <translation>%1 ist die Datenbank eines anderen Programms, keine Laufdatei.</translation>
    </message>
    <message>
        <source>%1 was written by a newer Ringside (its file version is %2, but this Ringside reads only up to version %3).</source>
        <translation>%1 stammt von einem neueren Ringside (Dateiversion %2; dieses Ringside liest nur bis Version %3).</translation>
    </message>
    <message>
        <source>%1 is damaged: its file version is %2.</source>
        <translation>%1 ist beschädigt: Die Dateiversion ist %2.</translation>
    </message>
    <message>
        <source>no temporary folder could be created: %1</source>
        <translation>es ließ sich kein temporärer Ordner anlegen: %1</translation>
    </message>
    <message>
        <source>copying failed: %1</source>
        <translation>das Kopieren ist fehlgeschlagen: %1</translation>
    </message>
    <message>
        <source>it changes too fast; open it on the machine that writes it, or after the run</source>
        <translation>die Datei ändert sich zu schnell; öffnen Sie sie auf dem Rechner, der sie schreibt, oder nach dem Lauf</translation>
    </message>
    <message>
        <source>The saved settings are damaged.</source>
        <translation>Die gespeicherten Einstellungen sind beschädigt.</translation>
    </message>
    <message>
        <source>each worker accumulates the gradients of several mini-batches per step</source>
        <translation>jeder Worker akkumuliert pro Schritt die Gradienten mehrerer Mini-Batches</translation>
    </message>
    <message>
        <source>each worker computes one mini-batch per step</source>
        <translation>jeder Worker rechnet pro Schritt einen Mini-Batch</translation>
    </message>
    <message>
        <source>The data in %1 has changed since this sweep started, so further runs would not be comparable. Restore the data, or start a new sweep in another folder.</source>
        <translation>Die Daten in %1 haben sich seit dem Start dieses Sweeps geändert; weitere Läufe wären nicht vergleichbar. Stellen Sie die Daten wieder her oder starten Sie einen neuen Sweep in einem anderen Ordner.</translation>
    </message>
    <message>
        <source>%1 exists already; add --resume to continue that sweep, or choose another folder.</source>
        <translation>%1 gibt es schon; setzen Sie diesen Sweep fort oder wählen Sie einen anderen Ordner.</translation>
    </message>
    <message>
        <source>it is a symbolic link, not a regular file</source>
        <translation>Es ist ein symbolischer Link, keine gewöhnliche Datei</translation>
    </message>
    <message>
        <source>%1 is being written by another sweep; wait for it to finish.</source>
        <translation>%1 wird gerade von einem anderen Sweep geschrieben; warten Sie, bis er fertig ist.</translation>
    </message>
    <message>
        <source>the table %1 has different columns than expected: it was written by another sweep or Ringside version</source>
        <translation>Die Tabelle %1 hat andere Spalten als erwartet: Sie stammt von einem anderen Sweep oder einer anderen Ringside-Version</translation>
    </message>
    <message>
        <source>%1, row %2: not a valid sweep row.</source>
        <translation>%1, Zeile %2: keine gültige Zeile eines Sweeps.</translation>
    </message>
    <message>
        <source>No layout of %1 workers has a global batch of %2: the replicas must divide it, into at most 4,096 micro-batches of at most 32 sequences each.</source>
        <translation>Kein Layout mit %1 Workern hat einen globalen Batch von %2: Er muss sich auf die Replikate aufteilen lassen, in höchstens 4.096 Mikro-Batches mit je höchstens 32 Sequenzen.</translation>
    </message>
    <message>
        <source>%1 cannot be read: %2.</source>
        <translation>%1 kann nicht gelesen werden: %2.</translation>
    </message>
    <message>
        <source>a folder</source>
        <translation>ein Ordner</translation>
    </message>
    <message>
        <source>a pipe</source>
        <translation>eine Pipe</translation>
    </message>
    <message>
        <source>a socket</source>
        <translation>ein Socket</translation>
    </message>
    <message>
        <source>a device</source>
        <translation>ein Gerät</translation>
    </message>
    <message>
        <source>it is %1, not a regular file</source>
        <translation>Es ist %1, keine gewöhnliche Datei</translation>
    </message>
    <message>
        <source>overwrite the input data %1</source>
        <translation>die Eingabedaten %1 überschreiben</translation>
    </message>
    <message>
        <source>overwrite the run file %1</source>
        <translation>die Laufdatei %1 überschreiben</translation>
    </message>
    <message>
        <source>overwrite the input file %1</source>
        <translation>die Eingabedatei %1 überschreiben</translation>
    </message>
    <message>
        <source>overwrite a run file</source>
        <translation>eine Laufdatei überschreiben</translation>
    </message>
    <message>
        <source>damage the run file %1</source>
        <translation>die Laufdatei %1 beschädigen</translation>
    </message>
    <message>
        <source>use the extension .ringside, which is reserved for run files</source>
        <translation>die Endung .ringside verwenden, die Laufdateien vorbehalten ist</translation>
    </message>
    <message>
        <source>overwrite a file of a sweep</source>
        <translation>eine Datei eines Sweeps überschreiben</translation>
    </message>
    <message>
        <source>take the name of a sweep&apos;s file</source>
        <translation>den Namen einer Datei eines Sweeps belegen</translation>
    </message>
    <message>
        <source>Writing %1 would %2; choose another name.</source>
        <translation>Das Schreiben von %1 würde %2; wählen Sie einen anderen Namen.</translation>
    </message>
    <message>
        <source>is %1 in this scenario but %2 in the calibration; the two values must match</source>
        <translation>ist in diesem Szenario %1, in der Kalibrierung aber %2; beide Werte müssen übereinstimmen</translation>
    </message>
    <message>
        <source>%1 contains no calibration: its compute times were set in the scenario, not measured.</source>
        <translation>%1 enthält keine Kalibrierung: Die Rechenzeiten wurden im Szenario vorgegeben, nicht gemessen.</translation>
    </message>
    <message>
        <source>%1 is damaged: its calibrated compute time is out of range.</source>
        <translation>%1 ist beschädigt: Die kalibrierte Rechenzeit liegt außerhalb des gültigen Bereichs.</translation>
    </message>
    <message>
        <source>%1 contains no calibration: the run ended before the compute time was measured.</source>
        <translation>%1 enthält keine Kalibrierung: Der Lauf endete, bevor die Rechenzeit gemessen war.</translation>
    </message>
    <message>
        <source>%1 contains no calibration: a run without emulation on one computer measures none. Use ringside-cli calibrate.</source>
        <translation>%1 enthält keine Kalibrierung: Ein Lauf ohne Emulation auf einem einzigen Rechner misst keine. Verwenden Sie ringside-cli calibrate.</translation>
    </message>
    <message>
        <source>%1 is damaged</source>
        <translation>%1 ist beschädigt</translation>
    </message>
    <message>
        <source>%1 is neither a run file nor a calibration file.</source>
        <translation>%1 ist weder eine Laufdatei noch eine Kalibrierungsdatei.</translation>
    </message>
    <message>
        <source>%1 is damaged: %2</source>
        <translation>%1 ist beschädigt: %2</translation>
    </message>
    <message>
        <source>%1 contains no training steps to explain.</source>
        <translation>%1 enthält keine Trainingsschritte, die sich erklären ließen.</translation>
    </message>
    <message>
        <source>%1 is a simulated run, so it has no measurements to compare with the prediction.</source>
        <translation>%1 ist ein simulierter Lauf und hat daher keine Messwerte für den Vergleich mit der Vorhersage.</translation>
    </message>
    <message>
        <source>is required, because the prediction needs an independent measurement of the compute time. Create a calibration with ringside-cli calibrate, or run the same model and batch size with --set cluster.workers=1</source>
        <translation>Die Vorhersage braucht eine unabhängige Messung der Rechenzeit. Kalibrieren Sie diesen Rechner oder starten Sie dasselbe Modell mit derselben Batchgröße auf einem Worker</translation>
    </message>
    <message>
        <source>refused: %1</source>
        <translation>Abgelehnt: %1</translation>
    </message>
    <message>
        <source>This run was disturbed, so its time says nothing about the model. Measure again.</source>
        <translation>Dieser Lauf wurde gestört, daher sagt seine Zeit nichts über das Modell. Messen Sie erneut.</translation>
    </message>
    <message>
        <source>%1 has no prediction to compare with, because of a fault during the run, such as a frozen or dead node.</source>
        <translation>Für %1 gibt es keine Vorhersage, weil im Lauf eine Störung auftrat, etwa ein eingefrorener oder ausgefallener Knoten.</translation>
    </message>
    <message>
        <source>%1 contains no step that all workers have finished.</source>
        <translation>%1 enthält keinen Schritt, den alle Worker abgeschlossen haben.</translation>
    </message>
    <message>
        <source>DDP job with %1 ranks (%2). Steps used: %3. Gradient as sent: %4. Buckets: %5.</source>
        <translation>DDP-Job mit %1 Ranks (%2). Verwendete Schritte: %3. Gesendeter Gradient: %4. Buckets: %5.</translation>
    </message>
    <message>
        <source>Job with %1 ranks (%2). Steps used: %3. Allreduced per step: %4. Allreduces: %5.</source>
        <translation>Job mit %1 Ranks (%2). Verwendete Schritte: %3. Allreduce-Volumen pro Schritt: %4. Allreduces: %5.</translation>
    </message>
    <message>
        <source>Step time: measured %1, replayed %2 (error %3).</source>
        <translation>Schrittzeit: gemessen %1, simuliert %2 (Abweichung %3).</translation>
    </message>
    <message>
        <source>Allreduce times from %1 for %2 workers, from %3 to %4 (sizes: %5).</source>
        <translation>Allreduce-Zeiten aus %1 für %2 Worker, von %3 bis %4 (Größen: %5).</translation>
    </message>
    <message>
        <source>%1: %2 parameters in %3 layers.</source>
        <translation>%1: %2 Parameter in %3 Schichten.</translation>
    </message>
    <message>
        <source>All links have %1, fitted to the allreduce times in these traces. A latency of %2 is assumed.</source>
        <translation>Alle Links haben %1, angepasst an die Allreduce-Zeiten dieser Traces. Als Latenz werden %2 angenommen.</translation>
    </message>
    <message>
        <source>Architectures without a ring allreduce use %1 and a latency of %2, fitted to all rows (largest error: %3).</source>
        <translation>Architekturen ohne Ring-Allreduce verwenden %1 und eine Latenz von %2, angepasst an alle Zeilen (größter Fehler: %3).</translation>
    </message>
    <message>
        <source>The measured sizes cannot separate latency from bandwidth, so both are rough estimates. Measure small and large sizes.</source>
        <translation>Die gemessenen Größen trennen Latenz und Bandbreite nicht; beide sind nur grob geschätzt. Messen Sie kleine und große Nachrichten.</translation>
    </message>
    <message>
        <source>Ring allreduces take their times from the table, so bandwidth and latency do not affect them.</source>
        <translation>Die Zeiten des Ring-Allreduce stammen aus der Tabelle; Bandbreite und Latenz wirken sich darauf nicht aus.</translation>
    </message>
    <message>
        <source>The workload is a placeholder: a gradient of %1 and %2 of computation per step.</source>
        <translation>Der Workload ist ein Platzhalter: ein Gradient von %1 und %2 Rechenzeit pro Schritt.</translation>
    </message>
    <message>
        <source>The batch size, %1 per worker, was inferred from the first layer&apos;s input.</source>
        <translation>Die Batchgröße, %1 pro Worker, wurde aus der Eingabe der ersten Schicht abgeleitet.</translation>
    </message>
    <message>
        <source>A batch size of %1 per worker is assumed from the first layer&apos;s input, but that dimension may be a sequence length. Check training.batch; it does not affect the step time.</source>
        <translation>Nach der Eingabe der ersten Schicht wird eine Batchgröße von %1 pro Worker angenommen, doch diese Dimension kann eine Sequenzlänge sein. Prüfen Sie training.batch; die Schrittzeit hängt nicht davon ab.</translation>
    </message>
    <message>
        <source>A batch size of %1 per worker is assumed. It does not affect the step time.</source>
        <translation>Als Batchgröße werden %1 pro Worker angenommen. Das beeinflusst die Schrittzeit nicht.</translation>
    </message>
    <message>
        <source>A training set of %1 samples is assumed (data.samples). It affects only the epoch time.</source>
        <translation>Es werden %1 Trainings-Samples angenommen (data.samples). Das beeinflusst nur die Epochenzeit.</translation>
    </message>
    <message>
        <source>The traces name no data type, so 32-bit gradients are assumed.</source>
        <translation>Die Traces nennen keinen Datentyp, daher werden 32-Bit-Gradienten angenommen.</translation>
    </message>
    <message>
        <source>Gradients are sent as 16-bit values, but architecture.bucket_bytes counts 32-bit values. If the parameters have 16 bits too, it is twice DDP&apos;s bucket_cap_mb.</source>
        <translation>Die Gradienten werden mit 16 Bit gesendet, architecture.bucket_bytes zählt aber 32-Bit-Werte. Haben auch die Parameter 16 Bit, ist es doppelt so groß wie bucket_cap_mb in DDP.</translation>
    </message>
    <message>
        <source>Each step accumulates the gradients of %1 batches.</source>
        <translation>Jeder Schritt akkumuliert die Gradienten von %1 Batches.</translation>
    </message>
    <message>
        <source>architecture.bucket_bytes can merge the recorded buckets, but cannot split them.</source>
        <translation>architecture.bucket_bytes kann die aufgezeichneten Buckets zusammenfassen, aber nicht teilen.</translation>
    </message>
    <message>
        <source>The worker count, %1, was inferred from the ratio of busbw to algbw.</source>
        <translation>Die Worker-Anzahl, %1, wurde aus dem Verhältnis von busbw zu algbw abgeleitet.</translation>
    </message>
    <message>
        <source>The worker count, %1, was taken from the command line in the file.</source>
        <translation>Die Worker-Anzahl, %1, stammt aus der Befehlszeile in der Datei.</translation>
    </message>
    <message>
        <source>The ranks ran in %1 groups at the same time (NCCL_TESTS_SPLIT). The table describes one group.</source>
        <translation>Die Ranks liefen gleichzeitig in %1 Gruppen (NCCL_TESTS_SPLIT). Die Tabelle beschreibt eine Gruppe.</translation>
    </message>
    <message>
        <source>The time unit, %1, was inferred from size / algbw.</source>
        <translation>Die Zeiteinheit, %1, wurde aus size / algbw abgeleitet.</translation>
    </message>
    <message>
        <source>The output does not name its collective, and its columns also fit others. An allreduce is assumed.</source>
        <translation>Die Ausgabe nennt ihre kollektive Operation nicht, und ihre Spalten passen auch zu anderen. Angenommen wird ein Allreduce.</translation>
    </message>
    <message>
        <source>A model configuration says nothing about training. Assumed: %1 GPUs, and a global batch of %2 sequences of %3 tokens.</source>
        <translation>Eine Modellkonfiguration sagt nichts über das Training. Angenommen: %1 GPUs und ein globaler Batch von %2 Sequenzen mit %3 Tokens.</translation>
    </message>
    <message>
        <source>Skipped because they are neither traces nor benchmarks: %1.</source>
        <translation>Übersprungen, da weder Trace noch Benchmark: %1.</translation>
    </message>
    <message>
        <source>The replay is more than 10 % off, so predictions for this job are unreliable.</source>
        <translation>Die Simulation weicht um mehr als 10 % ab, daher sind Vorhersagen für diesen Job unzuverlässig.</translation>
    </message>
    <message>
        <source>The traces do not show DistributedDataParallel. Their allreduces are assumed to carry gradients; if they carry activations, as in tensor parallelism, the scenario is wrong.</source>
        <translation>Die Traces zeigen kein DistributedDataParallel. Es wird angenommen, dass ihre Allreduces Gradienten übertragen; sind es Aktivierungen wie beim Tensor-Parallelismus, ist das Szenario falsch.</translation>
    </message>
    <message>
        <source>The allreduces do not add up to the model&apos;s gradients, as with tensor parallelism or a compression hook. All are replayed as gradient buckets, so predictions are unreliable.</source>
        <translation>Die Allreduces ergeben zusammen nicht die Gradienten des Modells, wie beim Tensor-Parallelismus oder mit einem Kompressions-Hook. Alle werden als Gradienten-Buckets simuliert; Vorhersagen sind daher unzuverlässig.</translation>
    </message>
    <message>
        <source>The job has a process group with %1 of its %2 ranks, and the traces do not show which group the allreduces use. All ranks are assumed; if they use a subgroup, the scenario is wrong.</source>
        <translation>Der Job hat eine Prozessgruppe mit %1 seiner %2 Ranks, und die Traces zeigen nicht, welche Gruppe die Allreduces verwenden. Angenommen werden alle Ranks; bei einer Untergruppe ist das Szenario falsch.</translation>
    </message>
    <message>
        <source>The traces do not state the world size. It is assumed to be %1, with no rank missing.</source>
        <translation>Die Traces nennen die Anzahl der Ranks nicht. Angenommen wird, dass es %1 sind und keiner fehlt.</translation>
    </message>
    <message>
        <source>The ratio of busbw to algbw fits %1 to %2 workers; %3 are assumed.</source>
        <translation>Das Verhältnis von busbw zu algbw passt zu %1 bis %2 Workern; angenommen werden %3.</translation>
    </message>
    <message>
        <source>The ratio of busbw to algbw does not fit %1 workers. Check the worker count.</source>
        <translation>Das Verhältnis von busbw zu algbw passt nicht zu %1 Workern. Prüfen Sie die Anzahl der Worker.</translation>
    </message>
    <message>
        <source>Only %1 of %2 ranks were recorded; the others repeat their compute times. Waiting for them counts as communication, so the bandwidth may be too low.</source>
        <translation>Nur %1 von %2 Ranks wurden aufgezeichnet; die übrigen wiederholen deren Rechenzeiten. Das Warten auf sie zählt als Kommunikation, daher kann die Bandbreite zu niedrig sein.</translation>
    </message>
    <message>
        <source>Skipped %1 of %2 steps: they are incomplete on some rank, start unevenly or have different buckets.</source>
        <translation>%1 von %2 Schritten übersprungen: Sie sind auf einem Rank unvollständig, beginnen versetzt oder haben andere Buckets.</translation>
    </message>
    <message>
        <source>Collectives that carry no gradients (%1) count as compute time. They take %2 per step.</source>
        <translation>Kollektive Operationen ohne Gradienten (%1) zählen als Rechenzeit. Sie dauern %2 pro Schritt.</translation>
    </message>
    <message>
        <source>%1 and %2 differ in their timestamps or step times. Check that they come from the same run.</source>
        <translation>%1 und %2 haben unterschiedliche Zeitstempel oder Schrittzeiten. Prüfen Sie, ob sie aus demselben Lauf stammen.</translation>
    </message>
    <message>
        <source>Skipped the results of %1.</source>
        <translation>Die Ergebnisse von %1 wurden übersprungen.</translation>
    </message>
    <message>
        <source>%1: skipped incomplete or invalid rows, starting in line %2 (rows: %3).</source>
        <translation>%1: Unvollständige oder ungültige Zeilen ab Zeile %2 wurden übersprungen (Anzahl: %3).</translation>
    </message>
    <message>
        <source>%1: skipped incomplete or invalid results (results: %2).</source>
        <translation>%1: Unvollständige oder ungültige Ergebnisse wurden übersprungen (Ergebnisse: %2).</translation>
    </message>
    <message>
        <source>%1: skipped rows whose time does not match size / algbw (rows: %2).</source>
        <translation>%1: Zeilen, deren Zeit nicht zu size / algbw passt, wurden übersprungen (Zeilen: %2).</translation>
    </message>
    <message>
        <source>%1: the times do not match size / algbw. They are used as printed; check whether the columns were edited or show CPU time.</source>
        <translation>%1: Die Zeiten passen nicht zu size / algbw. Sie werden unverändert verwendet; prüfen Sie, ob die Spalten bearbeitet wurden oder CPU-Zeit zeigen.</translation>
    </message>
    <message>
        <source>There are several data types or operations; only the rows for %1 are used.</source>
        <translation>Es gibt mehrere Datentypen oder Operationen; nur die Zeilen für %1 werden verwendet.</translation>
    </message>
    <message>
        <source>Some sizes were measured more than once; their median time is used.</source>
        <translation>Einige Größen wurden mehrfach gemessen; verwendet wird der Median ihrer Zeiten.</translation>
    </message>
    <message>
        <source>Only %1 of the %2 sizes are kept.</source>
        <translation>Nur %1 der %2 Größen werden übernommen.</translation>
    </message>
    <message>
        <source>%1: the benchmark reports wrong results, so its times may be invalid.</source>
        <translation>%1: Der Benchmark meldet falsche Ergebnisse, daher können seine Zeiten ungültig sein.</translation>
    </message>
    <message>
        <source>%1 is neither a PyTorch profiler trace nor the text or JSON output of all_reduce_perf or osu_allreduce. A model&apos;s config.json needs the key model_type.</source>
        <translation>%1 ist weder ein Trace des PyTorch-Profilers noch die Text- oder JSON-Ausgabe von all_reduce_perf oder osu_allreduce. Die config.json eines Modells braucht den Schlüssel model_type.</translation>
    </message>
    <message>
        <source>The folder %1 contains no profiler traces and no benchmark output.</source>
        <translation>Der Ordner %1 enthält weder Profiler-Traces noch Benchmark-Ausgaben.</translation>
    </message>
    <message>
        <source>%1 is empty or truncated. Was it written and copied completely?</source>
        <translation>%1 ist leer oder abgeschnitten. Wurde die Datei vollständig geschrieben und kopiert?</translation>
    </message>
    <message>
        <source>%1 is damaged: invalid JSON at byte %2.</source>
        <translation>%1 ist beschädigt: ungültiges JSON bei Byte %2.</translation>
    </message>
    <message>
        <source>%1 is damaged: a value is too long or nested too deeply.</source>
        <translation>%1 ist beschädigt: Ein Wert ist zu lang oder zu tief verschachtelt.</translation>
    </message>
    <message>
        <source>%1 exceeds the limit of 2 GiB, unpacked. Record a shorter run.</source>
        <translation>%1 überschreitet entpackt die Grenze von 2 GiB. Zeichnen Sie einen kürzeren Lauf auf.</translation>
    </message>
    <message>
        <source>%1 has too many measurements. Record a shorter run.</source>
        <translation>%1 enthält zu viele Messungen. Zeichnen Sie einen kürzeren Lauf auf.</translation>
    </message>
    <message>
        <source>%1 contains results of %2. Only allreduce times can be imported: run all_reduce_perf or osu_allreduce.</source>
        <translation>%1 enthält Ergebnisse von %2. Nur Allreduce-Zeiten lassen sich importieren: Führen Sie all_reduce_perf oder osu_allreduce aus.</translation>
    </message>
    <message>
        <source>%1 has no complete row of results. Did the benchmark fail, or were its columns edited?</source>
        <translation>%1 enthält keine vollständige Ergebniszeile. Ist der Benchmark fehlgeschlagen, oder wurden seine Spalten bearbeitet?</translation>
    </message>
    <message>
        <source>%1 was measured with one worker, so it says nothing about the network. Use at least 2.</source>
        <translation>%1 wurde mit einem Worker gemessen und sagt daher nichts über das Netzwerk aus. Verwenden Sie mindestens 2.</translation>
    </message>
    <message>
        <source>%1 does not state how many workers (ranks) were measured.</source>
        <translation>%1 gibt nicht an, wie viele Worker (Ranks) gemessen wurden.</translation>
    </message>
    <message>
        <source>There are results for several worker counts: %1. Choose one.</source>
        <translation>Es gibt Ergebnisse für mehrere Worker-Anzahlen: %1. Wählen Sie eine aus.</translation>
    </message>
    <message>
        <source>The measurement has %1 workers, not %2. To predict another count, change cluster.workers.</source>
        <translation>Die Messung hat %1 Worker, nicht %2. Um eine andere Anzahl vorherzusagen, ändern Sie cluster.workers.</translation>
    </message>
    <message>
        <source>The job has %1 ranks, and each needs a trace. Missing ranks: %2.</source>
        <translation>Der Job hat %1 Ranks, und jeder braucht einen Trace. Fehlende Ranks: %2.</translation>
    </message>
    <message>
        <source>%1 and %2 are both traces of rank %3. Select one file per rank, all from the same run.</source>
        <translation>%1 und %2 sind beide Traces von Rank %3. Wählen Sie eine Datei pro Rank, alle aus demselben Lauf.</translation>
    </message>
    <message>
        <source>%1 is a trace of rank %2, but the job has only %3 ranks.</source>
        <translation>%1 ist ein Trace von Rank %2, aber der Job hat nur %3 Ranks.</translation>
    </message>
    <message>
        <source>%1 and %2 come from different jobs: their world sizes, backends or bucket sizes differ.</source>
        <translation>%1 und %2 stammen aus verschiedenen Jobs: Anzahl der Ranks, Backend oder Bucket-Größen unterscheiden sich.</translation>
    </message>
    <message>
        <source>No step is complete on all ranks. Record the same steps on every rank.</source>
        <translation>Kein Schritt ist auf allen Ranks vollständig. Zeichnen Sie auf jedem Rank dieselben Schritte auf.</translation>
    </message>
    <message>
        <source>%1 has no complete training step. Give the profiler a schedule, and call its step() after each training step.</source>
        <translation>%1 enthält keinen vollständigen Trainingsschritt. Geben Sie dem Profiler einen schedule, und rufen Sie nach jedem Trainingsschritt step() auf.</translation>
    </message>
    <message>
        <source>%1 has no gradient allreduce. Record a DistributedDataParallel job with at least 2 ranks.</source>
        <translation>%1 enthält kein Allreduce von Gradienten. Zeichnen Sie einen DistributedDataParallel-Job mit mindestens 2 Ranks auf.</translation>
    </message>
    <message>
        <source>%1 has NCCL calls but not their GPU kernels. Record with ProfilerActivity.CPU and ProfilerActivity.CUDA.</source>
        <translation>%1 enthält NCCL-Aufrufe, aber nicht deren GPU-Kernel. Zeichnen Sie mit ProfilerActivity.CPU und ProfilerActivity.CUDA auf.</translation>
    </message>
    <message>
        <source>%1 has GPU kernels but no host operators: ProfilerActivity.CPU is missing. Record with it and ProfilerActivity.CUDA.</source>
        <translation>%1 enthält GPU-Kernel, aber keine Host-Operatoren: ProfilerActivity.CPU fehlt. Zeichnen Sie damit und mit ProfilerActivity.CUDA auf.</translation>
    </message>
    <message>
        <source>%1 is missing the allreduce sizes. Record with record_shapes=True. PyTorch builds without Kineto, such as Debian&apos;s 1.13, omit them even then; the manual&apos;s import page has a workaround.</source>
        <translation>In %1 fehlen die Allreduce-Größen. Zeichnen Sie mit record_shapes=True auf. PyTorch ohne Kineto, etwa Debians 1.13, lässt sie auch dann weg; die Import-Seite des Handbuchs zeigt eine Abhilfe.</translation>
    </message>
    <message>
        <source>%1 contains unsupported collectives: %2. Only DDP&apos;s allreduce can be replayed, not FSDP, ZeRO, or pipeline or expert parallelism.</source>
        <translation>%1 enthält nicht unterstützte kollektive Operationen: %2. Nur das Allreduce von DDP lässt sich simulieren, nicht FSDP, ZeRO, Pipeline- oder Experten-Parallelismus.</translation>
    </message>
    <message>
        <source>%1 is not a trace of a DDP job: it has allreduces in the forward pass, as in tensor parallelism. Only allreduces of gradients can be replayed.</source>
        <translation>%1 ist kein Trace eines DDP-Jobs: Er enthält Allreduces im Forward-Pass, wie beim Tensor-Parallelismus. Nur Allreduces von Gradienten lassen sich simulieren.</translation>
    </message>
    <message>
        <source>%1 has allreduces among %2 of its %3 ranks. Process subgroups, as in tensor parallelism, are unsupported.</source>
        <translation>%1 enthält Allreduces zwischen %2 seiner %3 Ranks. Untergruppen wie beim Tensor-Parallelismus werden nicht unterstützt.</translation>
    </message>
    <message>
        <source>Not a valid hand-in: the file is damaged, or it has a different format.</source>
        <translation>Keine gültige Abgabe: Die Datei ist beschädigt oder hat ein anderes Format.</translation>
    </message>
    <message>
        <source>Not a hand-in: expected an .answers file saved by Ringside.</source>
        <translation>Keine Abgabe: Erwartet wird eine von Ringside gespeicherte .answers-Datei.</translation>
    </message>
    <message>
        <source>This hand-in has format version %1; the supported version is %2.</source>
        <translation>Diese Abgabe hat die Formatversion %1; unterstützt wird Version %2.</translation>
    </message>
    <message>
        <source>%1 could not be moved: %2.</source>
        <translation>%1 konnte nicht verschoben werden: %2.</translation>
    </message>
    <message>
        <source>%1 could not be read.</source>
        <translation>%1 konnte nicht gelesen werden.</translation>
    </message>
    <message>
        <source>%1 is still being written; stop that run first.</source>
        <translation>%1 wird noch geschrieben; stoppen Sie erst diesen Lauf.</translation>
    </message>
    <message>
        <source>%1 could not be merged with its -wal file; copy both files.</source>
        <translation>%1 konnte nicht mit der zugehörigen -wal-Datei zusammengeführt werden; kopieren Sie beide Dateien.</translation>
    </message>
    <message>
        <source>%1 could not be deleted: %2.</source>
        <translation>%1 konnte nicht gelöscht werden: %2.</translation>
    </message>
    <message>
        <source>%1 is on a network file system, which needs temporary files in the same folder and in /tmp. They could not be created; check the free space and your quota.</source>
        <translation>%1 liegt auf einem Netzlaufwerk und braucht daher temporäre Dateien im selben Ordner und in /tmp. Sie ließen sich nicht anlegen; prüfen Sie den freien Platz und Ihr Kontingent.</translation>
    </message>
    <message>
        <source>%1 is damaged: its weights do not fit model.layers.</source>
        <translation>%1 ist beschädigt: Die Gewichte passen nicht zu den Schichten des Modells.</translation>
    </message>
    <message>
        <source>The run file %1 could not be created: %2.</source>
        <translation>Die Laufdatei %1 konnte nicht angelegt werden: %2.</translation>
    </message>
    <message>
        <source>%1 is a folder; choose another name for the run file.</source>
        <translation>%1 ist ein Ordner; wählen Sie einen anderen Namen für die Laufdatei.</translation>
    </message>
    <message>
        <source>%1 exists already; choose another name for the run file.</source>
        <translation>%1 gibt es schon; wählen Sie einen anderen Namen für die Laufdatei.</translation>
    </message>
    <message>
        <source>The run file %1 has data in a second file (its write-ahead log), so keep %1-wal beside it. The two files could not be merged: %2.</source>
        <translation>Die Laufdatei %1 hat Daten in einer zweiten Datei (ihrem Write-Ahead-Log); lassen Sie %1-wal daneben liegen. Beide ließen sich nicht zusammenführen: %2.</translation>
    </message>
    <message>
        <source>%1 could not be moved to %2: %3.</source>
        <translation>%1 konnte nicht nach %2 verschoben werden: %3.</translation>
    </message>
    <message>
        <source>%1 contains no scenario: recording stopped before the run started.</source>
        <translation>%1 enthält kein Szenario: Die Aufzeichnung endete vor dem Start des Laufs.</translation>
    </message>
    <message>
        <source>%1 contains an invalid scenario: %2</source>
        <translation>%1 enthält ein ungültiges Szenario: %2</translation>
    </message>
    <message>
        <source>%1 is damaged: the &apos;host&apos; table is empty.</source>
        <translation>%1 ist beschädigt: Die Tabelle „host“ ist leer.</translation>
    </message>
    <message>
        <source>%1 does not exist.</source>
        <translation>%1 gibt es nicht.</translation>
    </message>
    <message>
        <source>%1 is not a file.</source>
        <translation>%1 ist keine Datei.</translation>
    </message>
    <message>
        <source>%1 is empty.</source>
        <translation>%1 ist leer.</translation>
    </message>
    <message>
        <source>%1 is not readable: %2.</source>
        <translation>%1 ist nicht lesbar: %2.</translation>
    </message>
    <message>
        <source>%1 is not a run file.</source>
        <translation>%1 ist keine Laufdatei.</translation>
    </message>
    <message>
        <source>%1 is truncated: it ends inside its header.</source>
        <translation>%1 ist unvollständig: Die Datei endet schon im Dateikopf.</translation>
    </message>
    <message>
        <source>%1 is locked by another program; try again in a moment.</source>
        <translation>%1 ist von einem anderen Programm gesperrt; versuchen Sie es gleich noch einmal.</translation>
    </message>
    <message>
        <source>%1 is damaged: a database query did not finish.</source>
        <translation>%1 ist beschädigt: Eine Datenbankabfrage kam nicht zum Ende.</translation>
    </message>
    <message>
        <source>%1 is damaged: a value exceeds the size limit.</source>
        <translation>%1 ist beschädigt: Ein Wert ist zu groß.</translation>
    </message>
    <message>
        <source>%1 was not opened, because its SQLite journal file is unsafe: recovering from the journal would delete another file.</source>
        <translation>%1 wurde nicht geöffnet, weil die SQLite-Journaldatei unsicher ist: Die Wiederherstellung daraus würde eine andere Datei löschen.</translation>
    </message>
    <message>
        <source>%1 could not be opened: %2.</source>
        <translation>%1 konnte nicht geöffnet werden: %2.</translation>
    </message>
    <message>
        <source>%1 was copied during the run without its -wal file</source>
        <translation>%1 wurde während des Laufs ohne die zugehörige -wal-Datei kopiert</translation>
    </message>
    <message>
        <source>%1 can be read only from a temporary copy, but %2.</source>
        <translation>%1 lässt sich nur aus einer temporären Kopie lesen, aber %2.</translation>
    </message>
    <message>
        <source>The baseline was not saved in %1: %2.</source>
        <translation>Die Vergleichsbasis wurde nicht in %1 gespeichert: %2.</translation>
    </message>
    <message>
        <source>the run needs %1 of memory, but only %2 is available</source>
        <translation>Der Lauf braucht %1 Speicher, verfügbar sind aber nur %2</translation>
    </message>
    <message>
        <source>The script has failed, so it has no step time to improve</source>
        <translation>Das Skript ist fehlgeschlagen und hat daher keine Schrittzeit, die sich verbessern ließe</translation>
    </message>
    <message>
        <source>The script cannot be replayed on this cluster</source>
        <translation>Das Skript lässt sich auf diesem Cluster nicht nachspielen</translation>
    </message>
    <message>
        <source>does not apply to a regression</source>
        <translation>gilt nicht für eine Regression</translation>
    </message>
    <message>
        <source>is measured only for eager-SGD with plain SGD, divisor=workers and one step per round; a full quorum gives synchronous SGD</source>
        <translation>wird nur für Eager-SGD mit einfachem SGD, Division durch die Zahl der Worker und einem Schritt pro Runde gemessen; ein volles Quorum ergibt synchrones SGD</translation>
    </message>
    <message>
        <source>must be at most %1 to run Python code</source>
        <translation>darf für Python-Code höchstens %1 sein</translation>
    </message>
    <message>
        <source>no device speed gives this step time. The script computes nothing, or sleeps longer</source>
        <translation>Keine Gerätegeschwindigkeit ergibt diese Schrittzeit. Das Skript rechnet nichts oder schläft länger</translation>
    </message>
    <message>
        <source>must be %1. For another number, run the script again</source>
        <translation>muss %1 sein. Führen Sie das Skript für eine andere Zahl erneut aus</translation>
    </message>
    <message>
        <source>%1 sends nothing to %2</source>
        <translation>%1 sendet nichts an %2</translation>
    </message>
    <message>
        <source>there is no link between %1 and %2</source>
        <translation>Zwischen %1 und %2 gibt es keinen Link</translation>
    </message>
    <message>
        <source>must be a worker: the run cannot continue without a server&apos;s shard of the weights</source>
        <translation>muss ein Worker sein: Ohne den Shard eines Servers kann der Lauf nicht weitergehen</translation>
    </message>
    <message>
        <source>must be a worker: a server computes no gradient</source>
        <translation>muss ein Worker sein: Ein Server berechnet keinen Gradienten</translation>
    </message>
    <message>
        <source>the end of a fault needs a time, not a step</source>
        <translation>Das Ende einer Störung braucht eine Zeit, keinen Schritt</translation>
    </message>
    <message>
        <source>is missing from this model configuration</source>
        <translation>fehlt in dieser Modellkonfiguration</translation>
    </message>
    <message>
        <source>differs from the hidden size. Ringside does not model projected embeddings</source>
        <translation>weicht von der Modellbreite ab. Ringside modelliert keine projizierten Embeddings</translation>
    </message>
    <message>
        <source>There is no preset &quot;%1&quot;; choose one of %2</source>
        <translation>Es gibt keine Vorgabe „%1“; möglich: %2</translation>
    </message>
    <message>
        <source>above %1 and at most %2</source>
        <translation>größer als %1 und höchstens %2</translation>
    </message>
    <message>
        <source>at least %1 and below %2</source>
        <translation>mindestens %1 und kleiner als %2</translation>
    </message>
    <message>
        <source>from %1 to %2</source>
        <translation>zwischen %1 und %2</translation>
    </message>
    <message>
        <source>conflicts with the setting “%1”</source>
        <translation>passt nicht zur Einstellung „%1“</translation>
    </message>
    <message>
        <source>this value is not possible with the architecture “%1”</source>
        <translation>Dieser Wert ist mit der Architektur „%1“ nicht möglich</translation>
    </message>
    <message>
        <source>this value is not possible with a transformer</source>
        <translation>Dieser Wert ist mit einem Transformer nicht möglich</translation>
    </message>
    <message>
        <source>this value is not possible with this Python code</source>
        <translation>Dieser Wert ist mit diesem Python-Code nicht möglich</translation>
    </message>
    <message>
        <source>needs the setting “%1”</source>
        <translation>braucht die Einstellung „%1“</translation>
    </message>
    <message>
        <source>The global batch (batch × replicas × accumulation) is %1 samples, but the dataset has only %2</source>
        <translation>Der globale Batch (Batch × Replikate × Akkumulation) umfasst %1 Samples, der Datensatz aber nur %2</translation>
    </message>
    <message>
        <source>Its value is in %1 unless you append a unit to the value</source>
        <translation>Der Wert gilt in %1, wenn Sie keine Einheit anhängen</translation>
    </message>
    <message>
        <source>is not available with the current %1</source>
        <translation>gibt es beim aktuellen Wert von %1 nicht</translation>
    </message>
    <message>
        <source>is not a known field</source>
        <translation>ist kein bekanntes Feld</translation>
    </message>
    <message>
        <source>is not a known field; &quot;ringside-cli scenario fields&quot; lists all fields</source>
        <translation>ist kein bekanntes Feld; „ringside-cli scenario fields“ listet alle Felder auf</translation>
    </message>
    <message>
        <source>%1 or &quot;%2&quot;</source>
        <translation>%1 oder „%2“</translation>
    </message>
    <message>
        <source>is ambiguous</source>
        <translation>ist mehrdeutig</translation>
    </message>
    <message>
        <source>must be three numbers %1, got %2</source>
        <translation>muss aus drei Zahlen %1 bestehen, nicht %2</translation>
    </message>
    <message>
        <source>must be a whole number of %1, got %2</source>
        <translation>muss eine ganze Zahl von %1 sein, nicht %2</translation>
    </message>
    <message>
        <source>[fraction of the gradient, fraction of the compute time after which it is ready]</source>
        <translation>[Anteil des Gradienten, Anteil der Rechenzeit, nach dem er fertig ist]</translation>
    </message>
    <message>
        <source>must be &quot;layers&quot;, a bucket count, or one pair [fraction of the gradient, fraction of the compute time after which it is ready] per bucket, such as [[0.5, 0.6], [0.5, 1]], got %1</source>
        <translation>muss „layers“, eine Anzahl von Buckets oder pro Bucket ein Paar [Anteil des Gradienten, Anteil der Rechenzeit, nach dem er fertig ist] sein, etwa [[0.5, 0.6], [0.5, 1]], nicht %1</translation>
    </message>
    <message>
        <source>must be &quot;layers&quot; or a list with three fractions per weight group: [size, forward time, backward time], such as [[0.5, 0.2, 0.3], [0.5, 0.2, 0.3]], got %1</source>
        <translation>muss „layers“ oder eine Liste mit drei Anteilen pro Einheit sein: [Größe, Forward-Zeit, Backward-Zeit], etwa [[0.5, 0.2, 0.3], [0.5, 0.2, 0.3]], nicht %1</translation>
    </message>
    <message>
        <source>[size, forward time, backward time], as fractions of the model size and of the compute time per batch</source>
        <translation>[Größe, Forward-Zeit, Backward-Zeit] (Anteile der Modellgröße und der Rechenzeit pro Batch)</translation>
    </message>
    <message>
        <source>[forward, input gradient, weight gradient], as fractions of the compute time</source>
        <translation>[Forward, Eingabegradient, Gewichtsgradient] (Anteile der Rechenzeit)</translation>
    </message>
    <message>
        <source>must be &quot;flops&quot;, &quot;equal&quot;, or a list with one entry per layer: %1, such as [[1, 1, 1], [2, 2, 2]], got %2</source>
        <translation>muss „flops“, „equal“ oder eine Liste mit einem Eintrag pro Schicht sein: %1, etwa [[1, 1, 1], [2, 2, 2]], nicht %2</translation>
    </message>
    <message>
        <source>layers</source>
        <translation>Schichten</translation>
    </message>
    <message>
        <source>must be two numbers [lowest, highest] in seconds, or null</source>
        <translation>muss aus zwei Zahlen [Untergrenze, Obergrenze] in Sekunden bestehen oder null sein</translation>
    </message>
    <message>
        <source>must be {&quot;workers&quot;: N, &quot;rows&quot;: [[bytes, seconds], ...]} or null, got %1</source>
        <translation>muss null oder ein Objekt mit den Feldern workers (Anzahl) und rows ([[Bytes, Sekunden], ...]) sein, nicht %1</translation>
    </message>
    <message>
        <source>[bytes, seconds]</source>
        <translation>[Bytes, Sekunden]</translation>
    </message>
    <message>
        <source>must have at least one row</source>
        <translation>braucht mindestens eine Zeile</translation>
    </message>
    <message>
        <source>must have more bytes than the row before it: sort the rows by size and list each size once</source>
        <translation>muss mehr Bytes haben als die Zeile davor: Sortieren Sie die Zeilen nach Größe und nennen Sie jede Größe nur einmal</translation>
    </message>
    <message>
        <source>neurons</source>
        <translation>Neuronen</translation>
    </message>
    <message>
        <source>must list 2 to 32 layers, starting with the input layer, got %1</source>
        <translation>muss 2 bis 32 Schichten nennen, beginnend mit der Eingabeschicht, nicht %1</translation>
    </message>
    <message>
        <source>must define a model with at most 64,000,000 parameters, got %1</source>
        <translation>Das Modell darf höchstens 64.000.000 Parameter haben, nicht %1</translation>
    </message>
    <message>
        <source>must hold at least one time in seconds</source>
        <translation>braucht mindestens eine Zeit in Sekunden</translation>
    </message>
    <message>
        <source>[epoch, factor]</source>
        <translation>[Epoche, Faktor]</translation>
    </message>
    <message>
        <source>must be {&quot;step&quot;: n}, {&quot;round&quot;: n} or {&quot;cluster_s&quot;: seconds}</source>
        <translation>muss ein Objekt mit genau einem der Felder step, round und cluster_s (Sekunden) sein</translation>
    </message>
    <message>
        <source>must be {&quot;cluster_s&quot;: seconds}</source>
        <translation>muss ein Objekt mit dem Feld cluster_s (Sekunden) sein</translation>
    </message>
    <message>
        <source>is required: specify the value that the setting changes to</source>
        <translation>fehlt: Geben Sie den neuen Wert der Einstellung an</translation>
    </message>
    <message>
        <source>true or false</source>
        <translation>ein Wahrheitswert</translation>
    </message>
    <message>
        <source>a string</source>
        <translation>ein Text</translation>
    </message>
    <message>
        <source>a list</source>
        <translation>eine Liste</translation>
    </message>
    <message>
        <source>an object</source>
        <translation>ein Objekt</translation>
    </message>
    <message>
        <source>a number</source>
        <translation>eine Zahl</translation>
    </message>
    <message>
        <source>, such as %1</source>
        <translation>, etwa %1</translation>
    </message>
    <message>
        <source>is damaged</source>
        <translation>ist beschädigt</translation>
    </message>
    <message>
        <source>must be a name without a folder, such as ring.py</source>
        <translation>muss ein Name ohne Ordner sein, etwa ring.py</translation>
    </message>
    <message>
        <source>must not exceed 1 MiB</source>
        <translation>darf höchstens 1 MiB groß sein</translation>
    </message>
    <message>
        <source>%1 is not a scenario; it holds %2. To train on a table, save it as CSV with the extension .csv.</source>
        <translation>%1 ist kein Szenario, sondern enthält %2. Um mit einer Tabelle zu trainieren, speichern Sie sie als CSV mit der Endung .csv.</translation>
    </message>
    <message>
        <source>cannot set the nested field &quot;%1&quot;, because this setting is not an object but %2</source>
        <translation>Das Feld „%1“ lässt sich darin nicht setzen, denn diese Einstellung ist kein Objekt, sondern %2</translation>
    </message>
    <message>
        <source>A setting must look like cluster.workers=8, got %1</source>
        <translation>Eine Einstellung muss wie cluster.workers=8 aussehen, nicht wie %1</translation>
    </message>
    <message>
        <source>this setting cannot change during a run</source>
        <translation>Diese Einstellung lässt sich während eines Laufs nicht ändern</translation>
    </message>
    <message>
        <source>Ringside has the optimizers sgd, adam and adamw; see training.optimizer</source>
        <translation>Ringside hat die Optimierer sgd, adam und adamw; siehe training.optimizer</translation>
    </message>
    <message>
        <source>See training.optimizer, training.adam_beta1 and training.adam_beta2</source>
        <translation>Siehe training.optimizer, training.adam_beta1 und training.adam_beta2</translation>
    </message>
    <message>
        <source>The number of pipeline stages is cluster.workers / (architecture.data_parallel x architecture.tensor_parallel)</source>
        <translation>Die Zahl der Pipeline-Stufen ist cluster.workers / (architecture.data_parallel × architecture.tensor_parallel)</translation>
    </message>
    <message>
        <source>It is training.batch / architecture.microbatches</source>
        <translation>Der Wert ergibt sich als training.batch / architecture.microbatches</translation>
    </message>
    <message>
        <source>Use the architecture pipeline and set architecture.schedule</source>
        <translation>Verwenden Sie die Architektur pipeline und setzen Sie architecture.schedule</translation>
    </message>
    <message>
        <source>Use the architecture sharded and set architecture.zero_stage</source>
        <translation>Verwenden Sie die Architektur sharded und setzen Sie architecture.zero_stage</translation>
    </message>
    <message>
        <source>For a multilayer perceptron, model.layers lists the widths, such as 196-64-10. For a transformer, set model.transformer.hidden and model.transformer.layers. Dropout and normalization have no setting</source>
        <translation>Für ein MLP nennt model.layers die Breiten, etwa 196-64-10. Setzen Sie für einen Transformer model.transformer.hidden und model.transformer.layers. Für Dropout und Normalisierung gibt es keine Einstellung</translation>
    </message>
    <message>
        <source>Mixtures of experts, context parallelism and FP8 are not modelled</source>
        <translation>Mixture of Experts, Kontext-Parallelität und FP8 werden nicht modelliert</translation>
    </message>
    <message>
        <source>LoRA, offloading and hybrid sharding are not modelled</source>
        <translation>LoRA, Offloading und hybrides Sharding werden nicht modelliert</translation>
    </message>
    <message>
        <source>The learning rate schedule is set by training.learning_rate_schedule, training.warmup_epochs and training.decay</source>
        <translation>Den Verlauf der Lernrate bestimmen training.learning_rate_schedule, training.warmup_epochs und training.decay</translation>
    </message>
    <message>
        <source>training.batch is the batch size per worker</source>
        <translation>training.batch ist die Batchgröße pro Worker</translation>
    </message>
    <message>
        <source>Workers are CPU processes, and cluster.workers sets their number</source>
        <translation>Worker sind CPU-Prozesse; ihre Zahl steht in cluster.workers</translation>
    </message>
    <message>
        <source>Ringside does not implement it</source>
        <translation>Ringside implementiert das nicht</translation>
    </message>
    <message>
        <source>It is not built in; set data.source to idx and data.path to the folder with its files</source>
        <translation>Dieser Datensatz ist nicht eingebaut; setzen Sie data.source auf idx und data.path auf den Ordner mit seinen Dateien</translation>
    </message>
    <message>
        <source>For DiLoCo, use local-sgd and set architecture.outer.learning_rate</source>
        <translation>Verwenden Sie für DiLoCo local-sgd und setzen Sie architecture.outer.learning_rate</translation>
    </message>
    <message>
        <source>For stale synchronous parallel, use ps-async and set architecture.staleness_bound</source>
        <translation>Verwenden Sie für Stale Synchronous Parallel ps-async und setzen Sie architecture.staleness_bound</translation>
    </message>
    <message>
        <source>a JSON list</source>
        <translation>eine JSON-Liste</translation>
    </message>
    <message>
        <source>a table in JSON</source>
        <translation>eine Tabelle in JSON</translation>
    </message>
    <message>
        <source>delimited text</source>
        <translation>Text mit Trennzeichen</translation>
    </message>
    <message>
        <source>, or a list in brackets</source>
        <translation>, oder eine Liste in eckigen Klammern</translation>
    </message>
    <message>
        <source>%1 is ambiguous; write 0 if there is no header, or auto to infer it</source>
        <translation>%1 ist mehrdeutig; schreiben Sie 0, wenn es keine Kopfzeile gibt, oder auto, um sie erkennen zu lassen</translation>
    </message>
    <message>
        <source>is an alias of %1; keep only one of them</source>
        <translation>ist ein anderer Name für %1; behalten Sie nur einen von beiden</translation>
    </message>
    <message>
        <source>%1 lacks a closing %2</source>
        <translation>In %1 fehlt die schließende Klammer %2</translation>
    </message>
    <message>
        <source>%1 lacks an opening %2</source>
        <translation>In %1 fehlt die öffnende Klammer %2</translation>
    </message>
    <message>
        <source>is too long or too deeply nested</source>
        <translation>ist zu lang oder zu tief verschachtelt</translation>
    </message>
    <message>
        <source>The scenario has no transformer.</source>
        <translation>Das Szenario hat keinen Transformer.</translation>
    </message>
    <message>
        <source>must be at least %1 for the weights and gradients of this precision</source>
        <translation>muss für Gewichte und Gradienten in diesem Zahlenformat mindestens %1 sein</translation>
    </message>
    <message>
        <source>must divide the hidden size %1</source>
        <translation>muss die Modellbreite %1 teilen</translation>
    </message>
    <message>
        <source>must divide the %1 attention heads, got %2</source>
        <translation>muss die Zahl der Attention-Köpfe (%1) teilen, ist aber %2</translation>
    </message>
    <message>
        <source>a transformer needs a GPU and its memory size</source>
        <translation>Ein Transformer braucht eine GPU und deren Speichergröße</translation>
    </message>
    <message>
        <source>must be at most 50 % with fp32, which runs at half of the 16-bit peak</source>
        <translation>darf mit fp32 höchstens 50 % sein, da fp32 nur die halbe 16-Bit-Spitzenleistung erreicht</translation>
    </message>
    <message>
        <source>a transformer needs ring allreduce, sharding, pipeline or tensor parallelism</source>
        <translation>Ein Transformer braucht Ring-Allreduce, Sharding, Pipeline- oder Tensor-Parallelität</translation>
    </message>
    <message>
        <source>an MLP has no attention scores to recompute selectively</source>
        <translation>Ein MLP hat keine Attention-Werte, die sich selektiv neu berechnen ließen</translation>
    </message>
    <message>
        <source>needs a transformer, or pipeline or tensor parallelism</source>
        <translation>braucht einen Transformer oder Pipeline- oder Tensor-Parallelität</translation>
    </message>
    <message>
        <source>must not be below the shortest time</source>
        <translation>darf nicht unter der kürzesten Zeit liegen</translation>
    </message>
    <message>
        <source>must have one time for each of the %1 workers, but has %2</source>
        <translation>braucht eine Zeit für jeden der %1 Worker, hat aber %2</translation>
    </message>
    <message>
        <source>must have one row for each of the %1 workers, but has %2</source>
        <translation>braucht eine Zeile für jeden der %1 Worker, hat aber %2</translation>
    </message>
    <message>
        <source>must list the lower limit before the upper limit</source>
        <translation>Die Untergrenze darf nicht über der Obergrenze liegen</translation>
    </message>
    <message>
        <source>must name one of the workers 0 to %1, got %2</source>
        <translation>muss einen der Worker 0 bis %1 nennen, nicht %2</translation>
    </message>
    <message>
        <source>must be at most the number of workers, %1, got %2</source>
        <translation>darf die Zahl der Worker (%1) nicht überschreiten, ist aber %2</translation>
    </message>
    <message>
        <source>%1 is not a node of this scenario; the nodes are %2 to %3</source>
        <translation>%1 ist kein Knoten dieses Szenarios; es gibt %2 bis %3</translation>
    </message>
    <message>
        <source>%1 is listed twice; keep one entry</source>
        <translation>%1 kommt zweimal vor; behalten Sie einen Eintrag</translation>
    </message>
    <message>
        <source>cannot be combined with a transformer or with measured allreduce times</source>
        <translation>ist mit einem Transformer oder gemessenen Allreduce-Zeiten nicht möglich</translation>
    </message>
    <message>
        <source>is missing; give each machine a name, such as pc1</source>
        <translation>fehlt; geben Sie jedem Rechner einen Namen, etwa pc1</translation>
    </message>
    <message>
        <source>must fill whole nodes of %1; use %2 or %3, or fewer GPUs per node</source>
        <translation>muss ganze Knoten mit %1 füllen; wählen Sie %2 oder %3, oder weniger GPUs pro Knoten</translation>
    </message>
    <message>
        <source>%1 GPUs</source>
        <translation>%1 GPUs</translation>
    </message>
    <message>
        <source>%1 workers cannot be split evenly into %2 racks</source>
        <translation>%1 Worker lassen sich nicht gleichmäßig auf %2 Racks verteilen</translation>
    </message>
    <message>
        <source>must not exceed the model&apos;s %1 tensors, because each server holds whole tensors; got %2</source>
        <translation>darf die %1 Tensoren des Modells nicht überschreiten, weil jeder Server ganze Tensoren hält, ist aber %2</translation>
    </message>
    <message>
        <source>the first layer must have size %1 for this dataset</source>
        <translation>Die erste Schicht muss für diesen Datensatz die Größe %1 haben</translation>
    </message>
    <message>
        <source>the last layer must have size %1 for this dataset</source>
        <translation>Die letzte Schicht muss für diesen Datensatz die Größe %1 haben</translation>
    </message>
    <message>
        <source>a regression needs the mean squared error</source>
        <translation>Eine Regression braucht den mittleren quadratischen Fehler</translation>
    </message>
    <message>
        <source>must be at most 1024, the input limit of the hyperplane dataset, got %1</source>
        <translation>Die erste Schicht darf für den Datensatz Hyperebene höchstens 1024 Eingänge haben, nicht %1</translation>
    </message>
    <message>
        <source>must be from 2 to 10, one output per class of the spiral dataset, got %1</source>
        <translation>Die letzte Schicht braucht für den Datensatz Spirale 2 bis 10 Ausgänge, einen pro Klasse, nicht %1</translation>
    </message>
    <message>
        <source>the model has too few parameters to split: every worker and every server needs at least one, but the model has only %1</source>
        <translation>Das Modell braucht mindestens einen Parameter pro Worker und Server, hat aber nur %1</translation>
    </message>
    <message>
        <source>must name the folder that holds the four IDX files</source>
        <translation>muss den Ordner mit den vier IDX-Dateien nennen</translation>
    </message>
    <message>
        <source>must name the CSV file</source>
        <translation>muss die CSV-Datei nennen</translation>
    </message>
    <message>
        <source>must be one character, &quot;tab&quot; or &quot;space&quot;</source>
        <translation>muss ein Zeichen, „tab“ oder „space“ sein</translation>
    </message>
    <message>
        <source>must be &quot;.&quot; or &quot;,&quot;</source>
        <translation>muss ein Punkt oder ein Komma sein</translation>
    </message>
    <message>
        <source>a regression dataset has no classes to partition by</source>
        <translation>Ein Regressionsdatensatz hat keine Klassen, nach denen er sich aufteilen ließe</translation>
    </message>
    <message>
        <source>would make the run last up to %1 days of emulated cluster time; at most %2 days are supported. Use fewer steps, shorter compute times or faster links</source>
        <translation>Der Lauf könnte %1 Tage Clusterzeit dauern, möglich sind aber nur %2. Wählen Sie weniger Schritte, kürzere Rechenzeiten oder schnellere Links</translation>
    </message>
    <message>
        <source>must cover the whole model: the fractions must add up to 1, got %1</source>
        <translation>muss das ganze Modell abdecken: Die Anteile müssen zusammen 1 ergeben, nicht %1</translation>
    </message>
    <message>
        <source>must cover the whole compute time: forward and backward fractions must add up to 1, got %1</source>
        <translation>muss die ganze Rechenzeit abdecken: Forward- und Backward-Anteile müssen zusammen 1 ergeben, nicht %1</translation>
    </message>
    <message>
        <source>this unit (weight group) is so small that it contains no layer. Enlarge it or use fewer units. Layers in the model: %1</source>
        <translation>Diese Einheit ist so klein, dass sie keine Schicht enthält. Vergrößern Sie sie oder verwenden Sie weniger Einheiten. Schichten im Modell: %1</translation>
    </message>
    <message>
        <source>must be 16 or 32, got %1</source>
        <translation>muss 16 oder 32 sein, nicht %1</translation>
    </message>
    <message>
        <source>%1 workers cannot be split evenly into %2 replicas</source>
        <translation>%1 Worker lassen sich nicht gleichmäßig auf %2 Replikate verteilen</translation>
    </message>
    <message>
        <source>the %1 workers of a replica cannot be split evenly into stages of %2 tensor ranks</source>
        <translation>Die %1 Worker eines Replikats lassen sich nicht in Stufen mit je %2 Tensor-Rängen teilen</translation>
    </message>
    <message>
        <source>%1 heads cannot be split evenly among %2 tensor ranks</source>
        <translation>%1 Köpfe lassen sich nicht gleichmäßig auf %2 Tensor-Ränge verteilen</translation>
    </message>
    <message>
        <source>tensor parallelism splits pairs of layers, but the model has %1; add or remove a hidden layer</source>
        <translation>Tensor-Parallelität teilt Paare von Schichten, das Modell hat aber %1; fügen Sie eine verdeckte Schicht hinzu oder entfernen Sie eine</translation>
    </message>
    <message>
        <source>%1 hidden units cannot be split among %2 tensor ranks; use a width of at least %2</source>
        <translation>%1 verdeckte Neuronen lassen sich nicht auf %2 Tensor-Ränge verteilen; wählen Sie eine Breite von mindestens %2</translation>
    </message>
    <message>
        <source>%1 virtual stages</source>
        <translation>%1 virtuelle Stufen</translation>
    </message>
    <message>
        <source>%1 stages</source>
        <translation>%1 Stufen</translation>
    </message>
    <message>
        <source>&quot;interleaved&quot; needs at least 2 pipeline stages</source>
        <translation>Verschränken braucht mindestens 2 Pipeline-Stufen</translation>
    </message>
    <message>
        <source>%1 need at least %2 layers, but the model has %3</source>
        <translation>%1 brauchen mindestens %2 Schichten, das Modell hat aber %3</translation>
    </message>
    <message>
        <source>%1 need %2 layers, but an MLP has at most %3; use more replicas, or a transformer</source>
        <translation>%1 brauchen %2 Schichten, ein MLP hat aber höchstens %3; verwenden Sie mehr Replikate oder einen Transformer</translation>
    </message>
    <message>
        <source>%1 need at least %2 layers (%3 widths), but the model has %4</source>
        <translation>%1 brauchen mindestens %2 Schichten (%3 Breiten), das Modell hat aber %4</translation>
    </message>
    <message>
        <source>must have one entry for each of the %1, but has %2</source>
        <translation>braucht für %1 je einen Eintrag, hat aber %2</translation>
    </message>
    <message>
        <source>must add up to the model&apos;s %1 layers, got %2</source>
        <translation>muss zusammen die %1 Schichten des Modells ergeben, nicht %2</translation>
    </message>
    <message>
        <source>must give every stage of an MLP at least 1 layer</source>
        <translation>muss jeder Stufe eines MLP mindestens 1 Schicht geben</translation>
    </message>
    <message>
        <source>must list even numbers, because tensor parallelism splits pairs of layers</source>
        <translation>darf nur gerade Zahlen nennen, weil Tensor-Parallelität Paare von Schichten teilt</translation>
    </message>
    <message>
        <source>a batch of %1 samples cannot be split evenly into %2 micro-batches</source>
        <translation>Ein Batch von %1 Samples lässt sich nicht gleichmäßig in %2 Mikro-Batches teilen</translation>
    </message>
    <message>
        <source>must be a multiple of the %1 stages for the interleaved schedule, got %2</source>
        <translation>muss beim verschränkten Schedule ein Vielfaches der %1 Stufen sein, nicht %2</translation>
    </message>
    <message>
        <source>must have one entry for each of the model&apos;s %1 layers, but has %2</source>
        <translation>braucht einen Eintrag für jede der %1 Schichten des Modells, hat aber %2</translation>
    </message>
    <message>
        <source>must cover the whole compute time: the fractions must add up to 1, got %1</source>
        <translation>muss die ganze Rechenzeit abdecken: Die Anteile müssen zusammen 1 ergeben, nicht %1</translation>
    </message>
    <message>
        <source>a model can be split only if its layers are known, not just its size</source>
        <translation>Ein Modell lässt sich nur aufteilen, wenn neben der Größe auch die Schichten bekannt sind</translation>
    </message>
    <message>
        <source>a pipeline accumulates gradients over its micro-batches instead</source>
        <translation>Eine Pipeline akkumuliert die Gradienten stattdessen über ihre Mikro-Batches</translation>
    </message>
    <message>
        <source>must be from 1 to 3</source>
        <translation>muss zwischen 1 und 3 sein</translation>
    </message>
    <message>
        <source>needs ZeRO stage 3</source>
        <translation>braucht ZeRO-Stufe 3</translation>
    </message>
    <message>
        <source>simulation requires an emulated network</source>
        <translation>Eine Simulation braucht ein emuliertes Netz</translation>
    </message>
    <message>
        <source>is too slow: the script would outlast the range of cluster time</source>
        <translation>ist zu langsam: Das Skript würde den Bereich der Clusterzeit überschreiten</translation>
    </message>
    <message>
        <source>a simulation cannot measure compute times</source>
        <translation>Eine Simulation kann keine Rechenzeiten messen</translation>
    </message>
    <message>
        <source>must be a message type that %1 sends: %2; got &quot;%3&quot;</source>
        <translation>muss ein Nachrichtentyp sein, den %1 sendet: %2; nicht „%3“</translation>
    </message>
    <message>
        <source>a sweep cannot be both simulated (--simulate, or &quot;simulate&quot; in its definition) and measured on shaped links (--shaped-links, or &quot;shaped_links&quot;)</source>
        <translation>Ein Sweep kann nicht zugleich simuliert und auf gedrosselten Verbindungen gemessen werden</translation>
    </message>
    <message>
        <source>cannot be varied on shaped links, where every run is measured</source>
        <translation>lässt sich auf gedrosselten Verbindungen nicht variieren, weil dort jeder Lauf gemessen wird</translation>
    </message>
    <message>
        <source>no run of this sweep can be measured: %1</source>
        <translation>Kein Lauf dieses Sweeps lässt sich messen: %1</translation>
    </message>
    <message>
        <source>%1 is not a figure exported from a sweep, so there is no sweep to rerun.</source>
        <translation>%1 ist keine Abbildung aus einem Sweep, daher gibt es keinen Sweep zu wiederholen.</translation>
    </message>
    <message>
        <source>&quot;%1,%2&quot; is ambiguous; give each value its own unit, and use commas only between values</source>
        <translation>„%1,%2“ ist mehrdeutig; geben Sie jedem Wert seine Einheit und setzen Sie Kommas nur zwischen Werte</translation>
    </message>
    <message>
        <source>%1 has more than 100,000 values</source>
        <translation>%1 hat mehr als 100.000 Werte</translation>
    </message>
    <message>
        <source>More than 100,000 runs: use fewer values or fewer repeats</source>
        <translation>Mehr als 100.000 Läufe: Wählen Sie weniger Werte oder weniger Wiederholungen</translation>
    </message>
    <message>
        <source>there is no scenario called &quot;%1&quot;</source>
        <translation>Es gibt kein Szenario „%1“</translation>
    </message>
    <message>
        <source>must be simulated, emulated or measured, got %1</source>
        <translation>muss simulated, emulated oder measured sein, nicht %1</translation>
    </message>
    <message>
        <source>lists the same value twice (%1). Remove the duplicate; to repeat a configuration, use more seeds</source>
        <translation>nennt denselben Wert zweimal (%1). Entfernen Sie einen; für Wiederholungen verwenden Sie mehr Seeds</translation>
    </message>
    <message>
        <source>%1 and %2</source>
        <translation>%1 und %2</translation>
    </message>
    <message>
        <source>must look like cluster.workers=2,4,8 or cluster.workers=2..8, got &quot;%1&quot;</source>
        <translation>muss wie cluster.workers=2,4,8 oder cluster.workers=2..8 aussehen, nicht wie „%1“</translation>
    </message>
    <message>
        <source>has an empty value between its commas</source>
        <translation>hat zwischen zwei Kommas keinen Wert</translation>
    </message>
    <message>
        <source>is varied twice; list all its values together</source>
        <translation>wird zweimal variiert; nennen Sie alle Werte zusammen</translation>
    </message>
    <message>
        <source>%1 has columns that do not match sweep.json.</source>
        <translation>Die Spalten von %1 passen nicht zu sweep.json.</translation>
    </message>
    <message>
        <source>there is no built-in scenario %1</source>
        <translation>Es gibt kein eingebautes Szenario %1</translation>
    </message>
    <message>
        <source>must be an object that maps each field path to a list of values</source>
        <translation>muss ein Objekt sein, das jedem Feldpfad eine Liste von Werten zuordnet</translation>
    </message>
    <message>
        <source>must be a list of at least one value</source>
        <translation>muss eine Liste mit mindestens einem Wert sein</translation>
    </message>
    <message>
        <source>must be a whole number from 1 to 10000</source>
        <translation>muss eine ganze Zahl von 1 bis 10000 sein</translation>
    </message>
    <message>
        <source>must be true or false</source>
        <translation>muss true oder false sein</translation>
    </message>
    <message>
        <source>must be one test_accuracy, such as 0.7, or one squared_gradient_norm</source>
        <translation>muss entweder test_accuracy (etwa 0.7) oder squared_gradient_norm nennen</translation>
    </message>
    <message>
        <source>must be above 0 and at most 1, such as 0.7 or 70%</source>
        <translation>muss größer als 0 und höchstens 1 sein, etwa 0.7 oder 70%</translation>
    </message>
    <message>
        <source>must be a number above 0</source>
        <translation>muss eine Zahl größer als 0 sein</translation>
    </message>
    <message>
        <source>must be 1. This file is not a sweep description; use the sweep.json from a sweep folder</source>
        <translation>muss 1 sein. Diese Datei beschreibt keinen Sweep; verwenden Sie die Datei sweep.json aus dem Ordner eines Sweeps</translation>
    </message>
    <message>
        <source>is not a field of a sweep</source>
        <translation>ist kein Feld eines Sweeps</translation>
    </message>
    <message>
        <source>must be the name of a built-in sweep, or empty</source>
        <translation>muss der Name eines eingebauten Sweeps oder leer sein</translation>
    </message>
    <message>
        <source>The prediction ignores this run&apos;s faults and live changes, so their effect appears as prediction error.</source>
        <translation>Die Vorhersage ignoriert die Störungen und Live-Änderungen dieses Laufs; ihre Wirkung erscheint als Vorhersagefehler.</translation>
    </message>
    <message>
        <source>This calibration has no link measurement, so the prediction uses the scenario&apos;s bandwidth and latency. Run ringside-cli calibrate to measure them.</source>
        <translation>Diese Kalibrierung hat keine Link-Messung; die Vorhersage nutzt Bandbreite und Latenz des Szenarios. ringside-cli calibrate misst sie.</translation>
    </message>
    <message>
        <source>stated in the scenario</source>
        <translation>im Szenario angegeben</translation>
    </message>
    <message>
        <source>The run used shaped links. This time includes its start-up, which the points of Measure exclude.</source>
        <translation>Der Lauf nutzte gedrosselte Verbindungen. Diese Zeit enthält seinen Anlauf, die Punkte von „Messen“ dagegen nicht.</translation>
    </message>
    <message>
        <source>The computer was busy, which can look like a slower link.</source>
        <translation>Der Computer war ausgelastet, was wie eine langsamere Verbindung aussehen kann.</translation>
    </message>
    <message>
        <source>On one computer, computing and communication use the same cores, so the difference cannot be split into causes.</source>
        <translation>Auf einem einzelnen Rechner nutzen Berechnung und Kommunikation dieselben Kerne. Die Differenz lässt sich daher nicht nach Ursachen aufteilen.</translation>
    </message>
    <message>
        <source>measured on all workers at once before the run began, the slowest of them</source>
        <translation>vor dem Lauf auf allen Workern zugleich gemessen, die des langsamsten</translation>
    </message>
    <message>
        <source>Each link was measured separately before the run. If workers share CPUs or links, the run is slower than predicted.</source>
        <translation>Jeder Link wurde vor dem Lauf einzeln gemessen. Teilen sich Worker CPUs oder Links, ist der Lauf langsamer als vorhergesagt.</translation>
    </message>
    <message>
        <source>Gradients are compressed but the pulled weights are not, so compression can at most halve the step time. With several servers the prediction is approximate.</source>
        <translation>Gradienten werden komprimiert, die geholten Gewichte nicht; Kompression kann die Schrittzeit daher höchstens halbieren. Mit mehreren Servern ist die Vorhersage eine Näherung.</translation>
    </message>
    <message>
        <source>%1 has no complete step to animate.</source>
        <translation>%1 hat keinen vollständigen Schritt, der sich animieren ließe.</translation>
    </message>
    <message>
        <source>spans more than 1000 steps of %1</source>
        <translation>Der Bereich umfasst mehr als 1000 Schritte von %1</translation>
    </message>
    <message>
        <source>%1 has no complete step to show.</source>
        <translation>%1 hat keinen vollständigen Schritt, der sich zeigen ließe.</translation>
    </message>
    <message>
        <source>must be from 0 to 64, got %1</source>
        <translation>muss zwischen 0 und 64 sein, nicht %1</translation>
    </message>
    <message>
        <source>%1 is a mixture of experts, which Ringside does not model</source>
        <translation>%1 ist ein Mixture-of-Experts-Modell, das Ringside nicht modelliert</translation>
    </message>
    <message>
        <source>%1 is a multimodal model. To study its language model alone, save text_config as a file of its own</source>
        <translation>%1 ist ein multimodales Modell. Um nur sein Sprachmodell zu untersuchen, speichern Sie text_config als eigene Datei</translation>
    </message>
    <message>
        <source>%1 is not supported: its %2 shows that it is not a plain dense decoder</source>
        <translation>%1 wird nicht unterstützt: %2 zeigt, dass es kein einfacher dichter Decoder ist</translation>
    </message>
    <message>
        <source>%1 is not supported, and Llama&apos;s shape is not assumed because %2. If it has the shape of a supported type, change model_type to that type: %3</source>
        <translation>%1 wird nicht unterstützt, und die Form von Llama wird nicht angenommen: %2. Wenn das Modell die Form eines unterstützten Typs hat, setzen Sie model_type auf diesen Typ: %3</translation>
    </message>
    <message>
        <source>must be a number or null, got %1</source>
        <translation>muss eine Zahl oder null sein, ist aber %1</translation>
    </message>
    <message>
        <source>communication not hidden by the backward pass or the next forward pass; T is the step time</source>
        <translation>Kommunikation, die weder Backward- noch nächster Forward-Pass verdecken; T ist die Schrittzeit</translation>
    </message>
    <message>
        <source>The formula ignores this scenario&apos;s stragglers, so real steps take longer.</source>
        <translation>Die Formel ignoriert die Straggler dieses Szenarios; echte Schritte dauern länger.</translation>
    </message>
    <message>
        <source>Compute times differ between workers or steps; the formula uses their mean.</source>
        <translation>Die Rechenzeiten unterscheiden sich zwischen Workern oder Schritten; die Formel nimmt ihr Mittel.</translation>
    </message>
    <message>
        <source>The formula assumes identical links, but some nodes in this scenario have their own link settings.</source>
        <translation>Die Formel nimmt gleiche Links an, aber manche Knoten dieses Szenarios weichen ab.</translation>
    </message>
    <message>
        <source>The formula ignores jitter, which delays every step that waits for several messages.</source>
        <translation>Die Formel ignoriert Jitter, der jeden Schritt verzögert, der auf mehrere Nachrichten wartet.</translation>
    </message>
    <message>
        <source>The formula ignores packet loss and retransmission timeouts.</source>
        <translation>Die Formel ignoriert Paketverlust und Timeouts.</translation>
    </message>
    <message>
        <source>The formula ignores this scenario&apos;s planned faults.</source>
        <translation>Die Formel ignoriert die geplanten Störungen dieses Szenarios.</translation>
    </message>
    <message>
        <source>The formula uses the initial settings and ignores changes planned during the run.</source>
        <translation>Die Formel nutzt die Anfangseinstellungen und ignoriert geplante Änderungen während des Laufs.</translation>
    </message>
    <message>
        <source>The formula ignores full rounds, which wait for all workers.</source>
        <translation>Die Formel ignoriert volle Runden, die auf alle Worker warten.</translation>
    </message>
    <message>
        <source>The formula ignores the time and traffic of model synchronization.</source>
        <translation>Die Formel ignoriert Zeit und Datenverkehr der Modellsynchronisierung.</translation>
    </message>
    <message>
        <source>The quorum is adaptive; the formula uses its initial value.</source>
        <translation>Das Quorum ist adaptiv; die Formel nutzt den Anfangswert.</translation>
    </message>
    <message>
        <source>The network is not emulated, so its real bandwidth and latency may differ from the scenario&apos;s values, which the formula uses.</source>
        <translation>Das Netzwerk wird nicht emuliert; seine echte Bandbreite und Latenz können daher von den Werten des Szenarios abweichen, mit denen die Formel rechnet.</translation>
    </message>
    <message>
        <source>The model cannot be split like this, so the formula uses the nearest valid split.</source>
        <translation>So lässt sich das Modell nicht aufteilen; die Formel verwendet die nächste gültige Aufteilung.</translation>
    </message>
    <message>
        <source>the ring forwards chunks while the straggler computes, which saves time h (at most w-2 latencies per step)</source>
        <translation>Zeitgewinn h durch Weiterleiten, während der Straggler rechnet, höchstens (w-2) alpha pro Schritt</translation>
    </message>
    <message>
        <source>pull: each server sends its shard to every worker</source>
        <translation>Pull: Jeder Server sendet seinen Shard an jeden Worker</translation>
    </message>
    <message>
        <source>push: each server receives its shard of every gradient</source>
        <translation>Push: Jeder Server empfängt seinen Shard jedes Gradienten</translation>
    </message>
    <message>
        <source>workers receive the weights one packet (sigma bytes) apart, so some can push early</source>
        <translation>Pulls enden im Abstand eines Pakets (sigma Bytes), daher beginnen die ersten Pushes früher</translation>
    </message>
    <message>
        <source>the servers take turns on each worker&apos;s link, one packet (s bytes) at a time</source>
        <translation>die Server wechseln sich auf dem Link jedes Workers paketweise ab (je s Bytes)</translation>
    </message>
    <message>
        <source>pull: limited by the slower of a worker&apos;s link and the busiest server, which holds fraction f of the weights</source>
        <translation>Pull: begrenzt durch den größten Shard (Anteil f der Gewichte) oder den Link eines Workers</translation>
    </message>
    <message>
        <source>pull: limited by the server&apos;s or the worker&apos;s link, whichever takes longer</source>
        <translation>Pull: begrenzt durch den Link des Servers oder des Workers, je nachdem, was länger dauert</translation>
    </message>
    <message>
        <source>push: sending gradients takes as long as pulling weights</source>
        <translation>Push: dauert so lange wie der Pull der Gewichte</translation>
    </message>
    <message>
        <source>push: workers send compressed gradients (p bytes), partly while others pull their last packet (sigma bytes)</source>
        <translation>Push: Worker senden komprimierte Gradienten (p Bytes), teils während andere noch ihr letztes Paket (sigma Bytes) empfangen</translation>
    </message>
    <message>
        <source>one latency for the pull and one for the push</source>
        <translation>eine Latenz für den Pull und eine für den Push</translation>
    </message>
    <message>
        <source>all workers wait for the server&apos;s update</source>
        <translation>alle warten auf das Update des Servers</translation>
    </message>
    <message>
        <source>allgather of the compressed gradients, p bytes each</source>
        <translation>Allgather der komprimierten Gradienten mit je p Bytes</translation>
    </message>
    <message>
        <source>one latency per hop</source>
        <translation>eine Latenz pro Hop</translation>
    </message>
    <message>
        <source>faster workers push more often; h is the harmonic mean of the workers&apos; step times, and cycle is the step time at compute time t_c</source>
        <translation>schnellere Worker pushen öfter; h ist das harmonische Mittel ihrer Schrittzeiten, cycle die Schrittzeit bei Rechenzeit t_c</translation>
    </message>
    <message>
        <source>the epoch ends when the slowest worker finishes its K steps</source>
        <translation>die Epoche endet mit dem K-ten Push des langsamsten Workers</translation>
    </message>
    <message>
        <source>the slowest worker competes with the others for the server&apos;s link; cycle is that worker&apos;s step time</source>
        <translation>der langsamste Worker konkurriert mit den anderen um den Link des Servers; cycle ist seine Schrittzeit</translation>
    </message>
    <message>
        <source>the full gradient is sent to every other worker</source>
        <translation>der ganze Gradient an jeden der anderen</translation>
    </message>
    <message>
        <source>a compressed gradient of p bytes is sent to every other worker</source>
        <translation>ein komprimierter Gradient von p Bytes geht an jeden anderen Worker</translation>
    </message>
    <message>
        <source>messages are sent in parallel, so latency counts once</source>
        <translation>Nachrichten laufen parallel, die Latenz zählt einmal</translation>
    </message>
    <message>
        <source>reduce-scatter, then allgather: w-1 hops each</source>
        <translation>Reduce-Scatter, dann Allgather: je w-1 Hops</translation>
    </message>
    <message>
        <source>N ring allreduces of the weights per epoch: one every H steps, and one after the last step</source>
        <translation>N Ring-Allreduces der Gewichte pro Epoche: einer alle H Schritte und einer nach dem letzten Schritt</translation>
    </message>
    <message>
        <source>waiting for the slowest worker of each period; h is its mean compute time over the H steps</source>
        <translation>Warten auf den langsamsten Worker jeder Periode; h ist seine mittlere Rechenzeit über die H Schritte</translation>
    </message>
    <message>
        <source>communication not hidden by computation</source>
        <translation>Kommunikation, die das Rechnen nicht verdeckt</translation>
    </message>
    <message>
        <source>each worker sends all its weights to one peer</source>
        <translation>jeder Worker sendet alle seine Gewichte an einen Partner</translation>
    </message>
    <message>
        <source>each worker sends all its weights to each ring neighbour</source>
        <translation>jeder Worker sendet alle Gewichte an jeden Nachbarn im Ring</translation>
    </message>
    <message>
        <source>waiting for slower neighbours; h is the step time on links that take no time</source>
        <translation>Warten auf langsamere Nachbarn; h ist die Schrittzeit bei Links ohne Übertragungszeit</translation>
    </message>
    <message>
        <source>push: the whole gradient crosses the worker&apos;s link</source>
        <translation>Push: Der ganze Gradient läuft über den Link des Workers</translation>
    </message>
    <message>
        <source>pull: the worker waits for the last shard of the weights</source>
        <translation>Pull: Der Worker wartet auf den letzten Shard der Gewichte</translation>
    </message>
    <message>
        <source>one latency for the push and one for the pull</source>
        <translation>eine Latenz für den Push und eine für den Pull</translation>
    </message>
    <message>
        <source>the server applies the pushed gradient</source>
        <translation>der Server wendet den Gradienten an</translation>
    </message>
    <message>
        <source>pushes queue at the server, which is the bottleneck; cycle is the step time without queueing</source>
        <translation>Pushes stehen am Server an, der der Engpass ist; cycle ist die Schrittzeit ohne Anstehen</translation>
    </message>
    <message>
        <source>a round begins when the first worker is ready</source>
        <translation>eine Runde beginnt, wenn der erste Worker bereit ist</translation>
    </message>
    <message>
        <source>a round begins when a randomly chosen worker is ready</source>
        <translation>eine Runde beginnt, wenn ihr zufällig gewählter Initiator bereit ist</translation>
    </message>
    <message>
        <source>a round begins when Q workers (the quorum) are ready</source>
        <translation>eine Runde beginnt, wenn Q Worker bereit sind</translation>
    </message>
    <message>
        <source>notifying all workers that the round has started (upper bound)</source>
        <translation>obere Schranke für den Broadcast des Rundenstarts</translation>
    </message>
    <message>
        <source>activation window: workers that are still computing delay their contributions (upper bound)</source>
        <translation>Aktivierungsfenster: Worker, die noch rechnen, verzögern ihren Beitrag (obere Schranke)</translation>
    </message>
    <message>
        <source>each worker reports that it is ready, so the quorum can be counted</source>
        <translation>bereite Worker melden sich beim Worker, der das Quorum zählt</translation>
    </message>
    <message>
        <source>in each hop, pairs of workers exchange full-size partial sums</source>
        <translation>Partner tauschen in jedem Hop eine Teilsumme in Gradientengröße</translation>
    </message>
    <message>
        <source>ring allreduce of the available gradients</source>
        <translation>Ring-Allreduce der verfügbaren Gradienten</translation>
    </message>
    <message>
        <source>Gradients are compressed but the pulled weights are not, so compression can at most halve the step time.</source>
        <translation>Gradienten werden komprimiert, die geholten Gewichte nicht; Kompression kann die Schrittzeit daher höchstens halbieren.</translation>
    </message>
    <message>
        <source>Eq. 8 of arXiv 1909.02061 covers one server. For S servers, we assume that each worker gets S times the bandwidth.</source>
        <translation>Gl. 8 aus arXiv 1909.02061 gilt für einen Server. Bei S Servern nehmen wir die S-fache Bandbreite pro Worker an.</translation>
    </message>
    <message>
        <source>With fewer workers than servers, the formula can be off by the transfer time of one or two packets.</source>
        <translation>Bei weniger Workern als Servern kann die Formel um die Übertragungszeit von ein bis zwei Paketen abweichen.</translation>
    </message>
    <message>
        <source>reduce-scatter: each chunk goes to the worker that sums it</source>
        <translation>Reduce-Scatter: Jeder Chunk geht an seinen Besitzer</translation>
    </message>
    <message>
        <source>allgather: each worker sends its summed chunk to all others</source>
        <translation>Allgather: Jeder Besitzer sendet seinen reduzierten Chunk an alle</translation>
    </message>
    <message>
        <source>one latency per phase</source>
        <translation>eine Latenz pro Phase</translation>
    </message>
    <message>
        <source>w is not a power of two, so each extra worker sends its gradient to a partner and receives the sum</source>
        <translation>die Worker-Zahl ist keine Zweierpotenz, daher nimmt jeder überzählige Worker über einen Partner teil</translation>
    </message>
    <message>
        <source>reduce-scatter by recursive halving, then allgather by doubling</source>
        <translation>Reduce-Scatter durch Halbieren, dann Allgather durch Verdoppeln</translation>
    </message>
    <message>
        <source>arXiv 1909.02061 has no equation for this architecture. Ringside&apos;s formula describes the steady state.</source>
        <translation>arXiv 1909.02061 hat für diese Architektur keine Gleichung. Die Formel beschreibt den eingeschwungenen Zustand.</translation>
    </message>
    <message>
        <source>Eq. 10 of arXiv 1909.02061 counts only 1/w of the gradient, but each of the w workers pushes its whole gradient. We assume that Eqs. 9 and 10 give the time per step.</source>
        <translation>In arXiv 1909.02061 sendet Gl. 10 nur 1/w des Gradienten, aber jeder Worker muss ihn ganz senden. Wir deuten Gl. 9 und 10 als Kosten pro Schritt.</translation>
    </message>
    <message>
        <source>Only the gradient push overlaps computation. The formula can be off by the transfer time of one or two packets.</source>
        <translation>Nur der Push überlappt das Rechnen. Die Formel kann um die Übertragungszeit von ein bis zwei Paketen abweichen.</translation>
    </message>
    <message>
        <source>Eqs. 16-18 of arXiv 1909.02061 describe an exchange of chunks (p2p-sharded). Here, each worker sends its full gradient to all others.</source>
        <translation>Gl. 16-18 aus arXiv 1909.02061 beschreiben einen Austausch von Chunks (p2p-sharded). Hier sendet jeder Worker seinen ganzen Gradienten an alle anderen.</translation>
    </message>
    <message>
        <source>Eqs. 16-18 of arXiv 1909.02061 describe this architecture. They omit only the latency.</source>
        <translation>Gl. 16-18 aus arXiv 1909.02061 beschreiben diese Architektur. Ihnen fehlt nur die Latenz.</translation>
    </message>
    <message>
        <source>In arXiv 1909.02061, Eq. 21 counts one allreduce per epoch, but training needs one per step.</source>
        <translation>In arXiv 1909.02061 zählt Gl. 21 ein Allreduce pro Epoche, es gibt aber eines pro Schritt.</translation>
    </message>
    <message>
        <source>The worker count is not a power of two. Traffic is shown for the busiest worker, and the formula can be off by 25 %.</source>
        <translation>Die Worker-Zahl ist keine Zweierpotenz. Die Datenmenge gilt für den größten Sender, und die Formel kann um 25 % abweichen.</translation>
    </message>
    <message>
        <source>The worker count is not a power of two. Traffic is shown for the busiest worker, and the first step takes slightly longer than predicted.</source>
        <translation>Die Zahl der Worker ist keine Zweierpotenz: Die Bytes sind die des meistbeschäftigten Workers, und der erste Schritt dauert etwas länger als die Formel.</translation>
    </message>
    <message>
        <source>The formula is accurate to about 20 %. It is exact when latency dominates, the worker count is a power of two, and each tree sends one chunk.</source>
        <translation>Die Formel stimmt auf etwa 20 %. Sie ist exakt, wenn die Latenz dominiert, die Worker-Zahl eine Zweierpotenz ist und jeder Baum einen Chunk sendet.</translation>
    </message>
    <message>
        <source>The formula does not cover contention between the two trees.</source>
        <translation>Die Formel berücksichtigt die Konkurrenz der beiden Bäume nicht.</translation>
    </message>
    <message>
        <source>formula_table.cpp lacks this architecture</source>
        <translation>Diese Architektur fehlt in formula_table.cpp</translation>
    </message>
    <message>
        <source>the p stages and t tensor ranks of a replica share the computation of each batch</source>
        <translation>die p Stufen und t Tensor-Ränge eines Replikats teilen sich die Berechnung jedes Batches</translation>
    </message>
    <message>
        <source>forward passes that are repeated to save memory</source>
        <translation>Vorwärtsdurchläufe, die wiederholt werden, um Speicher zu sparen</translation>
    </message>
    <message>
        <source>the model is split unevenly, and the busiest worker computes for t_max per step</source>
        <translation>das Modell ist ungleich aufgeteilt; der am stärksten belastete Worker rechnet t_max pro Schritt</translation>
    </message>
    <message>
        <source>pipeline bubble: stages are idle while the pipeline fills and drains</source>
        <translation>Pipeline-Blase: Stufen stehen still, während sich die Pipeline füllt und leert</translation>
    </message>
    <message>
        <source>waiting for the slowest worker of each step</source>
        <translation>Warten auf den langsamsten Worker jedes Schritts</translation>
    </message>
    <message>
        <source>activations and their gradients, A bytes each, cross between stages on the critical path</source>
        <translation>Aktivierungen und ihre Gradienten (je A Byte) wechseln auf dem kritischen Pfad die Stufe</translation>
    </message>
    <message>
        <source>micro-batches queue for a link that is slower than the stages</source>
        <translation>Mikro-Batches stauen sich vor einer Verbindung, die langsamer ist als die Stufen</translation>
    </message>
    <message>
        <source>tensor allreduces lengthen the passes on the critical path</source>
        <translation>Tensor-Allreduces verlängern die Passes auf dem kritischen Pfad</translation>
    </message>
    <message>
        <source>the L layers need L-1 ring allreduces of activations or their gradients, A bytes on average</source>
        <translation>die L Schichten brauchen L-1 Ring-Allreduces von Aktivierungen oder deren Gradienten, im Mittel A Byte</translation>
    </message>
    <message>
        <source>ring allreduce of the first worker&apos;s gradient (W_1 bytes) among the d replicas</source>
        <translation>Ring-Allreduce des Gradienten des ersten Workers (W_1 Byte) über die d Replikate</translation>
    </message>
    <message>
        <source>a later stage has more parameters, and its allreduce delays the next step by time h</source>
        <translation>eine spätere Stufe hat mehr Parameter; ihr Allreduce verzögert den nächsten Schritt um die Zeit h</translation>
    </message>
    <message>
        <source>The formula of this pipeline schedule does not cover stages of unequal length.</source>
        <translation>Die Formel dieses Pipeline-Schedules berücksichtigt keine ungleich langen Stufen.</translation>
    </message>
    <message>
        <source>The ZB-H1 formula does not cover weight gradients that take longer than the forward pass or the input gradient.</source>
        <translation>Die ZB-H1-Formel gilt nicht, wenn der Gewichtsgradient länger dauert als der Forward-Pass oder der Eingabegradient.</translation>
    </message>
    <message>
        <source>The 1F1B formula is a lower bound, because activations and gradients compete for the same links.</source>
        <translation>Die 1F1B-Formel ist eine untere Schranke, weil Aktivierungen und Gradienten um dieselben Verbindungen konkurrieren.</translation>
    </message>
    <message>
        <source>The 1F1B formula does not cover different latencies between the stages.</source>
        <translation>Die 1F1B-Formel berücksichtigt keine unterschiedlichen Latenzen zwischen den Stufen.</translation>
    </message>
    <message>
        <source>The formula of this pipeline schedule only estimates the time of messages between stages.</source>
        <translation>Die Formel dieses Pipeline-Schedules schätzt die Dauer der Nachrichten zwischen den Stufen nur.</translation>
    </message>
    <message>
        <source>The formula does not cover allreduces that overlap the messages and passes of other stages.</source>
        <translation>Die Formel berücksichtigt keine Allreduces, die sich mit Nachrichten und Passes anderer Stufen überlappen.</translation>
    </message>
    <message>
        <source>A step has m micro-batches, and each worker has v virtual stages. A stage&apos;s time per micro-batch is t_F forward and t_B = t_I + t_W backward, for the input and weight gradients.</source>
        <translation>Ein Schritt hat m Mikro-Batches, jeder Worker v virtuelle Stufen. Pro Mikro-Batch braucht eine Stufe vorwärts t_F und rückwärts t_B = t_I + t_W für Eingabe- und Gewichtsgradient.</translation>
    </message>
    <message>
        <source>For messages between racks, B and alpha are the inter-rack bandwidth per worker and the inter-rack latency. A shared uplink is divided among the workers that cross it together.</source>
        <translation>Für Nachrichten zwischen Racks sind B und alpha die Bandbreite pro Worker und die Latenz zwischen den Racks. Einen gemeinsamen Uplink teilen sich die Worker, die ihn gleichzeitig nutzen.</translation>
    </message>
    <message>
        <source>Assumes that all workers start each round together (architecture.barrier_each_round). Otherwise, rounds can run only as fast as the workers produce gradients.</source>
        <translation>Setzt voraus, dass alle Worker jede Runde gemeinsam beginnen (architecture.barrier_each_round). Ohne diese Barriere begrenzt ihre gesamte Rechenleistung die Rundenrate.</translation>
    </message>
    <message>
        <source>Assumes that all workers start each round together (architecture.barrier_each_round). Without that barrier, rounds take longer: the worker chosen to start a round may still be computing a stale gradient.</source>
        <translation>Setzt voraus, dass alle Worker jede Runde gemeinsam beginnen (architecture.barrier_each_round). Ohne diese Barriere dauern Runden länger: Der Initiator rechnet eventuell noch an einem veralteten Gradienten.</translation>
    </message>
    <message>
        <source>Assumes that all workers start each round together (architecture.barrier_each_round).</source>
        <translation>Setzt voraus, dass alle Worker jede Runde gemeinsam beginnen (architecture.barrier_each_round).</translation>
    </message>
    <message>
        <source>A synchronous step waits for the slowest worker.</source>
        <translation>Ein synchroner Schritt wartet auf den langsamsten Worker.</translation>
    </message>
    <message>
        <source>each of the G buckets needs its own collective operation, which pays the latency n times</source>
        <translation>jeder der G Buckets ist eine eigene Kollektivoperation mit n Latenzen</translation>
    </message>
    <message>
        <source>overlapping communication with both passes saves time h per step</source>
        <translation>die Überlappung der Kommunikation mit beiden Pässen spart pro Schritt die Zeit h</translation>
    </message>
    <message>
        <source>overlapping communication with the backward pass saves time h per step</source>
        <translation>die Überlappung von Kommunikation und Backward-Pass spart pro Schritt die Zeit h</translation>
    </message>
    <message>
        <source>With gradient accumulation, t_c in the formula is the compute time of all batches of a step.</source>
        <translation>Mit Gradientenakkumulation ist t_c in der Formel die Rechenzeit aller Batches eines Schritts.</translation>
    </message>
    <message>
        <source>The time h saved by overlap assumes that layers are sent in the order of the backward pass.</source>
        <translation>Die durch Überlappung gesparte Zeit h setzt voraus, dass die Schichten in der Reihenfolge des Backward-Pass gesendet werden.</translation>
    </message>
    <message>
        <source>The step time T has no closed form, so Ringside computes it message by message for one link. T is exact if all workers and links are identical.</source>
        <translation>Die Schrittzeit T hat keine geschlossene Form und folgt aus dem Sendeplan eines Links. Sie ist bei gleichen Workern und Links exakt.</translation>
    </message>
    <message>
        <source>The formula assumes equal chunks, but this model&apos;s parameters do not divide evenly.</source>
        <translation>Die Parameter lassen sich nicht gleichmäßig teilen; die Formel nimmt gleiche Chunks an.</translation>
    </message>
    <message>
        <source>our reading</source>
        <translation>unsere Lesart</translation>
    </message>
    <message>
        <source>pull of all weights, Eq. 9</source>
        <translation>Pull aller Gewichte, Gl. 9</translation>
    </message>
    <message>
        <source>push of only 1/w of the gradient, Eq. 10</source>
        <translation>Push von nur 1/w des Gradienten, Gl. 10</translation>
    </message>
    <message>
        <source>1/w of the gradient is sent over a shared link, Eqs. 16 and 17</source>
        <translation>eine Nachricht mit W/w auf geteiltem Link, Gl. 16 und 17</translation>
    </message>
    <message>
        <source>only one allreduce per epoch, Eq. 20</source>
        <translation>nur ein Allreduce pro Epoche, Gl. 20</translation>
    </message>
    <message>
        <source>the links between racks (bandwidth B&apos;) are the bottleneck for every chunk</source>
        <translation>die Links zwischen den Racks (Bandbreite B&apos;) sind für jeden Chunk der Engpass</translation>
    </message>
    <message>
        <source>the links within racks are the bottleneck for every chunk</source>
        <translation>die Links innerhalb der Racks sind für jeden Chunk der Engpass</translation>
    </message>
    <message>
        <source>transfer time of all hops; R of the ring&apos;s w links connect racks, with bandwidth B&apos; and latency alpha&apos;</source>
        <translation>Übertragungszeit aller Hops; R der w Links des Rings verbinden Racks, mit Bandbreite B&apos; und Latenz alpha&apos;</translation>
    </message>
    <message>
        <source>reduce-scatter and allgather within each rack of g workers</source>
        <translation>Reduce-Scatter und Allgather in jedem Rack mit g Workern</translation>
    </message>
    <message>
        <source>allreduce of each worker&apos;s chunk across the R racks; B&apos; is the inter-rack bandwidth per worker</source>
        <translation>Allreduce des Chunks jedes Workers über die R Racks; B&apos; ist die Bandbreite pro Worker zwischen den Racks</translation>
    </message>
    <message>
        <source>one inter-rack latency per hop</source>
        <translation>eine Latenz zwischen Racks pro Hop</translation>
    </message>
    <message>
        <source>the busiest link limits the trees between the R racks or the chain of g workers in each</source>
        <translation>der am stärksten belastete Link begrenzt die Bäume zwischen den R Racks oder die Kette der g Worker in jedem Rack</translation>
    </message>
    <message>
        <source>pipeline fill: the first of n chunks crosses the whole tree</source>
        <translation>Füllen der Pipeline: Der erste von n Chunks durchläuft den ganzen Baum</translation>
    </message>
    <message>
        <source>one latency per tree level, up and down</source>
        <translation>eine Latenz pro Baumebene, auf- und abwärts</translation>
    </message>
    <message>
        <source>both trees reduce and broadcast over the same link</source>
        <translation>Reduce und Broadcast in beiden Bäumen über einen Link</translation>
    </message>
    <message>
        <source>, for each of the k accumulated batches</source>
        <translation>, für jeden der k akkumulierten Batches</translation>
    </message>
    <message>
        <source>forward pass: allgather of each FSDP unit&apos;s weights</source>
        <translation>Forward-Pass: Allgather der Gewichte jeder FSDP-Einheit</translation>
    </message>
    <message>
        <source>after the update: allgather of each unit&apos;s weights</source>
        <translation>nach dem Update: Allgather der Gewichte jeder Einheit</translation>
    </message>
    <message>
        <source>backward pass: weights are gathered again, except those of the last FSDP unit (fraction f of the model)</source>
        <translation>Backward-Pass: erneut Allgather, außer für die letzte FSDP-Einheit (Anteil f der Gewichte)</translation>
    </message>
    <message>
        <source>reduce-scatter of the gradient</source>
        <translation>Reduce-Scatter des Gradienten</translation>
    </message>
    <message>
        <source>one latency per hop for each of the G FSDP units</source>
        <translation>eine Latenz pro Hop für jede der G FSDP-Einheiten</translation>
    </message>
    <message>
        <source>allgathers and reduce-scatters of all FSDP units; t_hop is the mean transfer time in the ring through all racks</source>
        <translation>Allgathers und Reduce-Scatters aller FSDP-Einheiten; t_hop ist die mittlere Übertragungszeit im Ring durch alle Racks</translation>
    </message>
    <message>
        <source>overlapping communication with the forward and backward passes saves time h per step</source>
        <translation>die Überlappung der Kommunikation mit Forward- und Backward-Pass spart pro Schritt die Zeit h</translation>
    </message>
    <message>
        <source>waiting for the slowest worker; receiving the other gradients meanwhile saves time h</source>
        <translation>Warten auf den langsamsten Worker, abzüglich der Zeit h für den Empfang der anderen Gradienten</translation>
    </message>
    <message>
        <source>the passes and the update, as a mean of the stages</source>
        <translation>die Durchläufe und das Update, gemittelt über die Stufen</translation>
    </message>
    <message>
        <source>activations and their gradients cross between stages</source>
        <translation>Aktivierungen und ihre Gradienten wechseln die Stufe</translation>
    </message>
    <message>
        <source>the part of the exchange among the replicas that the passes do not hide</source>
        <translation>der Teil des Austauschs zwischen den Replikaten, den die Durchläufe nicht verbergen</translation>
    </message>
    <message>
        <source>, and the GPUs would exceed their peak FLOP/s</source>
        <translation>, und die GPUs überschritten ihre maximalen FLOP/s</translation>
    </message>
    <message>
        <source>. Check the unit, the layout and the global batch.</source>
        <translation>. Prüfen Sie die Einheit, das Layout und den globalen Batch.</translation>
    </message>
    <message>
        <source>A transformer&apos;s times come from efficiencies that were fitted to published runs.</source>
        <translation>Die Zeiten eines Transformers beruhen auf Wirkungsgraden, die an veröffentlichte Läufe angepasst wurden.</translation>
    </message>
    <message>
        <source>We know of no equation for this architecture in arXiv 1909.02061.</source>
        <translation>Wir kennen in arXiv 1909.02061 keine Gleichung für diese Architektur.</translation>
    </message>
    <message>
        <source>The time h saved by overlap depends on when each gradient bucket is ready. The published equations have no overlap term.</source>
        <translation>Der Zeitgewinn h durch Überlappung hängt davon ab, wann jeder Bucket fertig ist. Die publizierten Gleichungen haben keinen Term für Überlappung.</translation>
    </message>
    <message>
        <source>it is longer than %1 bytes</source>
        <translation>Die Datei ist größer als %1 Bytes</translation>
    </message>
    <message>
        <source>it is empty</source>
        <translation>Die Datei ist leer</translation>
    </message>
    <message>
        <source>%1 has no Ringside metadata: it was not exported by Ringside, or another program has rewritten it.</source>
        <translation>%1 hat keine Ringside-Metadaten: Die Datei wurde nicht von Ringside exportiert oder von einem anderen Programm umgeschrieben.</translation>
    </message>
    <message>
        <source>%1 does not exist any more.</source>
        <translation>%1 gibt es nicht mehr.</translation>
    </message>
    <message>
        <source>The folder %1 could not be created: %2.</source>
        <translation>Der Ordner %1 konnte nicht angelegt werden: %2.</translation>
    </message>
    <message>
        <source>%1 is not supported with unread keys that look like a size or a loop over layers: %2. Delete a key if it does not change the model&apos;s shape</source>
        <translation>%1 wird mit ungelesenen Schlüsseln, die wie eine Größe oder eine Schleife über Schichten aussehen, nicht unterstützt: %2. Löschen Sie einen Schlüssel, wenn er die Form des Modells nicht ändert</translation>
    </message>
    <message>
        <source>, or rename it if it replaces one of these defaults: %1</source>
        <translation>, oder benennen Sie ihn um, wenn er einen dieser Standardwerte ersetzt: %1</translation>
    </message>
    <message>
        <source>must be two numbers %1, got %2</source>
        <translation>muss aus zwei Zahlen %1 bestehen, nicht %2</translation>
    </message>
    <message>
        <source>must have at most %1 entries, got %2</source>
        <translation>darf höchstens %1 Einträge haben, nicht %2</translation>
    </message>
    <message>
        <source>This web page does not contain a Ringside run.</source>
        <translation>Diese Webseite enthält keinen Ringside-Lauf.</translation>
    </message>
    <message>
        <source>has no entry &quot;%1&quot;. Indices start at 0; use index %2 to append an entry</source>
        <translation>hat keinen Eintrag „%1“. Die Indizes beginnen bei 0; mit Index %2 hängen Sie einen Eintrag an</translation>
    </message>
    <message>
        <source>%1 is ambiguous; append a unit, such as ms or s</source>
        <translation>%1 ist mehrdeutig; hängen Sie eine Einheit an, etwa ms oder s</translation>
    </message>
    <message>
        <source>Cannot read %1: %2.</source>
        <translation>%1 lässt sich nicht lesen: %2.</translation>
    </message>
    <message>
        <source>The formula does not cover workers in different racks finishing at different times.</source>
        <translation>Die Formel erfasst nicht, dass Worker in verschiedenen Racks zu verschiedenen Zeiten fertig werden.</translation>
    </message>
    <message>
        <source>The formula does not cover nodes with different links.</source>
        <translation>Die Formel gilt nicht für Knoten mit unterschiedlichen Links.</translation>
    </message>
    <message>
        <source>The formula does not cover jitter or packet loss.</source>
        <translation>Die Formel berücksichtigt weder Jitter noch Paketverlust.</translation>
    </message>
    <message>
        <source>The formula does not cover faults or changes during the run.</source>
        <translation>Die Formel berücksichtigt keine Ausfälle oder Änderungen während des Laufs.</translation>
    </message>
    <message>
        <source>The formula does not cover compute times that vary from step to step.</source>
        <translation>Die Formel gilt nicht für Rechenzeiten, die von Schritt zu Schritt schwanken.</translation>
    </message>
    <message>
        <source>The formula does not cover stragglers in this configuration.</source>
        <translation>Die Formel gilt in dieser Konfiguration nicht für Straggler.</translation>
    </message>
    <message>
        <source>The run was not simulated to its end, so faults other than slowdowns are left out.</source>
        <translation>Der Lauf wurde nicht bis zum Ende simuliert, daher fehlen alle Störungen außer Verlangsamungen.</translation>
    </message>
    <message>
        <source>With several stragglers the formula is an upper bound. Faster workers forward chunks early, which can hide the latency of up to w-2 hops.</source>
        <translation>Bei mehreren Stragglern ist die Formel eine obere Schranke: Frühes Weiterleiten spart bis zu w-2 Latenzen pro Allreduce.</translation>
    </message>
    <message>
        <source>The formula does not cover contention between the parameter servers.</source>
        <translation>Die Formel berücksichtigt die Konkurrenz zwischen den Parameter-Servern nicht.</translation>
    </message>
    <message>
        <source>Compute times vary. The formula assumes that all workers start each step together and wait for the slowest.</source>
        <translation>Die Rechenzeiten wechseln von Schritt zu Schritt: Die Formel nimmt an, dass alle Worker einen Schritt gemeinsam beginnen und auf den langsamsten warten (Mittel über die Schritte).</translation>
    </message>
    <message>
        <source>The formula assumes that the straggler sends its gradient after all others have been sent. This holds with one server and no overlap.</source>
        <translation>Die Formel nimmt an, dass der Gradient des Stragglers nach allen anderen gesendet wird, wie bei einem Server ohne Überlappung.</translation>
    </message>
    <message>
        <source>The formula does not cover communication overlap for parameter servers.</source>
        <translation>Die Formel gilt nicht für Überlappung mit einem Parameter-Server.</translation>
    </message>
    <message>
        <source>The formula ignores simultaneous pushes to several servers, so an epoch can take 25 % longer than predicted.</source>
        <translation>Die Formel ignoriert gleichzeitige Pushes an mehrere Server; eine Epoche kann 25 % länger dauern als vorhergesagt.</translation>
    </message>
    <message>
        <source>For workers of different speeds, the formula assumes that pushes do not queue at the server.</source>
        <translation>Bei verschieden schnellen Workern nimmt die Formel an, dass Pushes am Server nicht anstehen.</translation>
    </message>
    <message>
        <source>The formula ignores the straggler&apos;s time in the server queue, so an epoch often takes 10 % longer than predicted.</source>
        <translation>Die Formel ignoriert die Zeit des Stragglers in der Server-Queue; eine Epoche dauert oft 10 % länger als vorhergesagt.</translation>
    </message>
    <message>
        <source>The formula assumes a steady state, but these epochs are too short for that.</source>
        <translation>Die Formel setzt einen eingeschwungenen Zustand voraus; dafür sind diese Epochen zu kurz.</translation>
    </message>
    <message>
        <source>The formula covers only worker counts that are powers of two.</source>
        <translation>Die Formel gilt nur, wenn die Worker-Zahl eine Zweierpotenz ist.</translation>
    </message>
    <message>
        <source>The formula only approximates rounds of several local steps.</source>
        <translation>Runden mit mehreren lokalen Schritten erfasst die Formel nur näherungsweise.</translation>
    </message>
    <message>
        <source>The formula does not cover periodic model synchronization.</source>
        <translation>Die Formel berücksichtigt keine periodische Modellsynchronisierung.</translation>
    </message>
    <message>
        <source>A short run may need one more round for its last samples.</source>
        <translation>Ein kurzer Lauf kann für seine letzten Samples eine weitere Runde brauchen.</translation>
    </message>
    <message>
        <source>The formula may overestimate the time needed to tell all workers that a round has started.</source>
        <translation>Die Formel liefert nur eine obere Schranke für die Zeit, allen Workern den Rundenstart zu melden.</translation>
    </message>
    <message>
        <source>Compute times vary. Workers wait only for their neighbours, so h is computed step by step from the scenario&apos;s times.</source>
        <translation>Die Rechenzeiten schwanken. Worker warten nur auf ihre Nachbarn, daher wird h Schritt für Schritt aus den Zeiten des Szenarios berechnet.</translation>
    </message>
    <message>
        <source>Compute times vary. Delays partly even out between averaging steps, so h is computed period by period from the scenario&apos;s times.</source>
        <translation>Die Rechenzeiten schwanken. Verzögerungen gleichen sich zwischen den Mittelungen teilweise aus, daher wird h Periode für Periode aus den Zeiten des Szenarios berechnet.</translation>
    </message>
    <message>
        <source>The formula needs a valid split of the model.</source>
        <translation>Die Formel braucht eine gültige Aufteilung des Modells.</translation>
    </message>
    <message>
        <source>The formula does not cover groups of workers that are spread unevenly over racks.</source>
        <translation>Die Formel berücksichtigt keine Worker-Gruppen, die ungleich auf Racks verteilt sind.</translation>
    </message>
    <message>
        <source>The formula does not cover shards or chunks of unequal size.</source>
        <translation>Die Formel berücksichtigt keine ungleich großen Shards oder Chunks.</translation>
    </message>
    <message>
        <source>The formula only estimates how much of the communication the passes hide.</source>
        <translation>Die Formel schätzt nur, wie viel Kommunikation das Rechnen verdeckt.</translation>
    </message>
    <message>
        <source>Servers hold whole tensors, so shards differ in size. The formula gives a bound from the largest shard, which holds f = %1 % of the weights.</source>
        <translation>Server halten ganze Tensoren, daher sind die Shards ungleich. Die Formel ist eine Schranke nach dem größten Shard mit f = %1 % der Gewichte.</translation>
    </message>
    <message>
        <source>Compressed gradients need an allgather instead of an allreduce, so compression helps only with fewer than %1 workers.</source>
        <translation>Komprimierte Gradienten brauchen Allgather statt Allreduce; Kompression hilft daher nur bei weniger als %1 Workern.</translation>
    </message>
    <message>
        <source>computing, %1</source>
        <translation>Rechnen, %1</translation>
    </message>
    <message>
        <source>the disk is full</source>
        <translation>Der Datenträger ist voll</translation>
    </message>
</context>
<context>
    <name>EpochTimeFigure</name>
    <message>
        <source>workers</source>
        <translation>Worker</translation>
    </message>
    <message>
        <source>Epoch time vs. workers</source>
        <translation>Epochenzeit vs. Worker</translation>
    </message>
    <message>
        <source>The curves appear after the first run, which measures how long a batch takes on this computer.</source>
        <translation>Die Kurven erscheinen nach dem ersten Lauf: Er misst, wie lange ein Batch auf diesem Rechner dauert.</translation>
    </message>
    <message>
        <source>, mean of %1 runs</source>
        <translation>, Mittel aus %1 Läufen</translation>
    </message>
    <message>
        <source>s per epoch</source>
        <translation>s/Epoche</translation>
    </message>
    <message>
        <source>eager-SGD epochs process fewer samples</source>
        <translation>Eager-SGD-Epochen verarbeiten weniger Samples</translation>
    </message>
    <message>
        <source>simulated runs</source>
        <translation>simulierte Läufe</translation>
    </message>
    <message>
        <source>this run</source>
        <translation>dieser Lauf</translation>
    </message>
    <message>
        <source>The curves appear when this computer has been calibrated.</source>
        <translation>Die Kurven erscheinen, sobald dieser Rechner kalibriert ist.</translation>
    </message>
    <message>
        <source>%1, published</source>
        <translation>%1, publiziert</translation>
    </message>
    <message>
        <source>%1, %2: %3 per epoch, %4, runs: %5</source>
        <translation>%1, %2: %3 pro Epoche, %4, Läufe: %5</translation>
    </message>
    <message>
        <source>, 95 % CI ± %1</source>
        <translation>, 95-%-KI ± %1</translation>
    </message>
    <message>
        <source>, 95 % CI</source>
        <translation>, 95-%-KI</translation>
    </message>
    <message numerus="yes">
        <source>predicted for this host, %n core(s)</source>
        <translation>
            <numerusform>Vorhersage, lokal, %n Kern</numerusform>
            <numerusform>Vorhersage, lokal, %n Kerne</numerusform>
        </translation>
    </message>
    <message>
        <source>%1, adapted eq.</source>
        <translation>%1, adaptiert</translation>
    </message>
    <message>
        <source>shaded: prediction if compute time is off by ±%1 %</source>
        <translation>Band: Wirkung von ±%1 % Rechenzeit</translation>
    </message>
    <message>
        <source>dotted grey line: equation of arXiv 1909.02061</source>
        <translation>grau gepunktet: Gleichung aus arXiv 1909.02061</translation>
    </message>
    <message>
        <source>Epoch time (s)</source>
        <translation>Epochenzeit (s)</translation>
    </message>
    <message>
        <source>predicted</source>
        <translation>vorhergesagt</translation>
    </message>
    <message>
        <source>Lines: model. Each run adds a point.</source>
        <translation>Linien: Modell. Jeder Lauf ist ein Punkt.</translation>
    </message>
    <message>
        <source>hollow points are simulated runs</source>
        <translation>hohle Punkte sind simulierte Läufe</translation>
    </message>
    <message>
        <source>%1 or %2</source>
        <translation>%1 oder %2</translation>
    </message>
    <message>
        <source>filled points are %1 runs</source>
        <translation>gefüllte Punkte sind Läufe (%1)</translation>
    </message>
    <message>
        <source>points are %1 runs</source>
        <translation>die Punkte sind Läufe (%1)</translation>
    </message>
    <message>
        <source>lines are predictions</source>
        <translation>die Linien sind Vorhersagen</translation>
    </message>
    <message numerus="yes">
        <source>predicted for %n measured machine(s)</source>
        <translation>
            <numerusform>vorhergesagt für %n gemessenen Rechner</numerusform>
            <numerusform>vorhergesagt für %n gemessene Rechner</numerusform>
        </translation>
    </message>
    <message>
        <source>recorded</source>
        <translation>aufgezeichnet</translation>
    </message>
    <message>
        <source>hollow points are %1 runs</source>
        <translation>hohle Punkte sind Läufe (%1)</translation>
    </message>
    <message>
        <source>measurements are from real TCP links, after start-up, slowed down up to %1× and scaled back</source>
        <translation>die Messungen stammen von echten TCP-Verbindungen, nach dem Anlauf, bis zu %1× verlangsamt und zurückgerechnet</translation>
    </message>
    <message>
        <source>The prediction includes latency, which these links lack.</source>
        <translation>Die Vorhersage enthält Latenz, die diesen Verbindungen fehlt.</translation>
    </message>
    <message>
        <source>an earlier release did not wait for a straggler&apos;s sends</source>
        <translation>eine frühere Version nicht auf das Senden eines Nachzüglers wartete</translation>
    </message>
    <message>
        <source>this run is left out, because %1</source>
        <translation>dieser Lauf fehlt, weil %1</translation>
    </message>
</context>
<context>
    <name>EquationText</name>
    <message>
        <source>0 s</source>
        <translation>0 s</translation>
    </message>
    <message>
        <source>term</source>
        <translation>Term</translation>
    </message>
    <message>
        <source>value</source>
        <translation>Wert</translation>
    </message>
    <message>
        <source>unit</source>
        <translation>Einheit</translation>
    </message>
    <message>
        <source>epoch time</source>
        <translation>Epochenzeit</translation>
    </message>
    <message>
        <source>corrected</source>
        <translation>korrigiert</translation>
    </message>
    <message>
        <source>simulated</source>
        <translation>simuliert</translation>
    </message>
    <message numerus="yes">
        <source>mean of %n run(s)</source>
        <translation>
            <numerusform>Mittel aus %n Lauf</numerusform>
            <numerusform>Mittel aus %n Läufen</numerusform>
        </translation>
    </message>
    <message>
        <source>meaning</source>
        <translation>Bedeutung</translation>
    </message>
    <message>
        <source>per epoch</source>
        <translation>pro Epoche</translation>
    </message>
    <message>
        <source>n = %1 samples, batch size b = %2, w = %3 workers, S = %4 servers, K = %5 steps per epoch, gradient size W = %6, bandwidth B = %7, latency α = %8, compute time t_c = %9</source>
        <translation>n = %1 Samples, Batchgröße b = %2, w = %3 Worker, S = %4 Server, K = %5 Schritte pro Epoche, Gradientengröße W = %6, Bandbreite B = %7, Latenz α = %8, Rechenzeit t_c = %9</translation>
    </message>
    <message>
        <source>published</source>
        <translation>publiziert</translation>
    </message>
    <message>
        <source>arXiv 1909.02061 has no equation for this architecture.</source>
        <translation>arXiv 1909.02061 hat für diese Architektur keine Gleichung.</translation>
    </message>
    <message>
        <source>Corrections and limitations</source>
        <translation>Korrekturen und Grenzen</translation>
    </message>
    <message>
        <source>relative to simulation</source>
        <translation>relativ zur Simulation</translation>
    </message>
    <message>
        <source>vs. corrected equation</source>
        <translation>zur korrigierten Gleichung</translation>
    </message>
    <message>
        <source>published equation (adapted)</source>
        <translation>veröffentlichte Gleichung (adaptiert)</translation>
    </message>
    <message>
        <source>Adapted from arXiv 1909.02061, %1</source>
        <translation>Adaptiert aus arXiv 1909.02061, %1</translation>
    </message>
    <message>
        <source>arXiv 1909.02061, %1 (quoted second-hand)</source>
        <translation>arXiv 1909.02061, %1 (aus zweiter Hand zitiert)</translation>
    </message>
    <message>
        <source>Replicas d = %1, pipeline stages p = %2, tensor ranks t = %3, micro-batches m = %4, virtual stages v = %5, layers L = %6. A is the size of one micro-batch&apos;s activations between two layers.</source>
        <translation>Replikate d = %1, Pipeline-Stufen p = %2, Tensor-Ränge t = %3, Mikro-Batches m = %4, virtuelle Stufen v = %5, Schichten L = %6. A ist die Größe der Aktivierungen eines Mikro-Batches zwischen zwei Schichten.</translation>
    </message>
    <message>
        <source>&lt;p&gt;Layouts shows the textbook calculation beside Ringside&apos;s.&lt;/p&gt;</source>
        <translation>&lt;p&gt;„Layouts“ zeigt die Lehrbuchrechnung neben der von Ringside.&lt;/p&gt;</translation>
    </message>
    <message>
        <source>Corrected equation</source>
        <translation>Korrigierte Gleichung</translation>
    </message>
    <message>
        <source>weights</source>
        <translation>Gewichte</translation>
    </message>
    <message>
        <source>gradients</source>
        <translation>Gradienten</translation>
    </message>
    <message>
        <source>optimizer state</source>
        <translation>Optimiererzustand</translation>
    </message>
    <message>
        <source>activations</source>
        <translation>Aktivierungen</translation>
    </message>
    <message>
        <source>buffers</source>
        <translation>Puffer</translation>
    </message>
    <message>
        <source>total</source>
        <translation>gesamt</translation>
    </message>
</context>
<context>
    <name>ExampleQuestion</name>
    <message>
        <source>At what bandwidth does a server catch up with the ring?</source>
        <translation>Ab welcher Bandbreite holt ein Server den Ring ein?</translation>
    </message>
    <message>
        <source>At what latency does a tree beat the ring?</source>
        <translation>Ab welcher Latenz schlägt ein Baum den Ring?</translation>
    </message>
    <message>
        <source>How many servers do I need?</source>
        <translation>Wie viele Server brauche ich?</translation>
    </message>
    <message>
        <source>Does a bigger batch help?</source>
        <translation>Hilft ein größerer Batch?</translation>
    </message>
    <message>
        <source>How slow must a straggler be before eager-SGD pays?</source>
        <translation>Wie langsam muss ein Straggler sein, damit sich Eager-SGD lohnt?</translation>
    </message>
    <message>
        <source>Which quorum is best?</source>
        <translation>Welches Quorum ist am besten?</translation>
    </message>
    <message>
        <source>Is top-k compression worth it on a slow link?</source>
        <translation>Lohnt sich Top-k-Kompression in einem langsamen Netz?</translation>
    </message>
    <message>
        <source>How many micro-batches bring the bubble under 10 %?</source>
        <translation>Wie viele Mikro-Batches drücken die Bubble unter 10 %?</translation>
    </message>
    <message>
        <source>How many workers are worth it for ResNet-50?</source>
        <translation>Wie viele Worker lohnen sich für ResNet-50?</translation>
    </message>
    <message>
        <source>ResNet-50: Ethernet or InfiniBand?</source>
        <translation>ResNet-50: Ethernet oder InfiniBand?</translation>
    </message>
    <message>
        <source>Does Llama 3 8B fit on 8 GPUs?</source>
        <translation>Passt Llama 3 8B auf 8 GPUs?</translation>
    </message>
    <message>
        <source>Which bandwidth does a 7B model need on 1,024 GPUs?</source>
        <translation>Welche Bandbreite braucht ein 7B-Modell auf 1.024 GPUs?</translation>
    </message>
</context>
<context>
    <name>Examples</name>
    <message>
        <source>First steps</source>
        <translation>Erste Schritte</translation>
    </message>
    <message>
        <source>Eager-SGD and stragglers</source>
        <translation>Eager-SGD und Straggler</translation>
    </message>
    <message>
        <source>Less communication</source>
        <translation>Weniger Kommunikation</translation>
    </message>
    <message>
        <source>Networks and topologies</source>
        <translation>Netze und Topologien</translation>
    </message>
    <message>
        <source>Sharding and model parallelism</source>
        <translation>Sharding und Modellparallelität</translation>
    </message>
    <message>
        <source>Data sets</source>
        <translation>Datensätze</translation>
    </message>
    <message>
        <source>Real models (timing studies)</source>
        <translation>Echte Modelle (Zeitstudien)</translation>
    </message>
    <message>
        <source>The two papers</source>
        <translation>Die beiden Artikel</translation>
    </message>
    <message>
        <source>Transformers: memory and layouts</source>
        <translation>Transformer: Speicher und Layouts</translation>
    </message>
</context>
<context>
    <name>FigureCaption</name>
    <message>
        <source>from top to bottom: %1</source>
        <translation>von oben nach unten: %1</translation>
    </message>
    <message>
        <source>Setup: %1</source>
        <translation>Aufbau: %1</translation>
    </message>
    <message>
        <source>some intervals are cut at the end of the axis</source>
        <translation>einige Intervalle sind am Ende der Achse abgeschnitten</translation>
    </message>
</context>
<context>
    <name>FigureExport</name>
    <message>
        <source>The figure could not be written to %1: %2.</source>
        <translation>Die Abbildung konnte nicht nach %1 geschrieben werden: %2.</translation>
    </message>
    <message>
        <source>PDF, for papers (*.pdf)</source>
        <translation>PDF, für Veröffentlichungen (*.pdf)</translation>
    </message>
    <message>
        <source>SVG, editable vector graphic (*.svg)</source>
        <translation>SVG, bearbeitbare Vektorgrafik (*.svg)</translation>
    </message>
    <message>
        <source>PNG image (*.png)</source>
        <translation>PNG-Bild (*.png)</translation>
    </message>
    <message>
        <source>CSV data (*.csv)</source>
        <translation>CSV-Daten (*.csv)</translation>
    </message>
    <message>
        <source>%1: the file name must end with .png, .svg, .pdf or .csv.</source>
        <translation>%1: Der Dateiname muss auf .png, .svg, .pdf oder .csv enden.</translation>
    </message>
    <message>
        <source>the image is too large; reduce its size or resolution</source>
        <translation>das Bild ist zu groß; verringern Sie Größe oder Auflösung</translation>
    </message>
    <message>
        <source>A timeline or contribution matrix can only be exported again from its run file.</source>
        <translation>Eine Zeitleiste oder Beitragsmatrix lässt sich nur aus ihrer Laufdatei erneut exportieren.</translation>
    </message>
    <message>
        <source>To keep the plot readable, the page is %1 x %2 mm and the text %3 pt.</source>
        <translation>Damit das Diagramm lesbar bleibt, misst die Seite %1 x %2 mm und die Schrift %3 pt.</translation>
    </message>
    <message>
        <source>To keep the plot readable, the text is %1 pt.</source>
        <translation>Damit das Diagramm lesbar bleibt, misst die Schrift %1 pt.</translation>
    </message>
    <message>
        <source>%1: only the local minima and maxima are included</source>
        <translation>%1: Nur die lokalen Minima und Maxima sind enthalten</translation>
    </message>
    <message>
        <source>Tried can only be exported again from the GUI.</source>
        <translation>„Versuche“ lässt sich nur aus der grafischen Oberfläche erneut exportieren.</translation>
    </message>
</context>
<context>
    <name>FigureGroups</name>
    <message>
        <source>a cell is the mean over its rows of the sum over its columns</source>
        <translation>eine Zelle ist der Mittelwert über ihre Zeilen der Summe über ihre Spalten</translation>
    </message>
    <message>
        <source>a bar is the mean over its workers</source>
        <translation>ein Balken ist der Mittelwert über seine Worker</translation>
    </message>
</context>
<context>
    <name>FigureJson</name>
    <message>
        <source>The figure data in this file is invalid.</source>
        <translation>Die Abbildungsdaten in dieser Datei sind ungültig.</translation>
    </message>
</context>
<context>
    <name>FigureLegend</name>
    <message>
        <source>dotted: %1</source>
        <translation>gepunktet: %1</translation>
    </message>
    <message>
        <source>dashed: %1</source>
        <translation>gestrichelt: %1</translation>
    </message>
    <message>
        <source>points: %1</source>
        <translation>Punkte: %1</translation>
    </message>
    <message>
        <source>filled: %1</source>
        <translation>gefüllt: %1</translation>
    </message>
    <message>
        <source>hollow: %1</source>
        <translation>hohl: %1</translation>
    </message>
    <message>
        <source>half filled: %1</source>
        <translation>halb gefüllt: %1</translation>
    </message>
    <message>
        <source>lines: %1</source>
        <translation>Linien: %1</translation>
    </message>
    <message>
        <source>bands: %1</source>
        <translation>Bänder: %1</translation>
    </message>
</context>
<context>
    <name>FigureOverlay</name>
    <message>
        <source>and %1 more</source>
        <translation>und %1 weitere</translation>
    </message>
</context>
<context>
    <name>FigureOverrides</name>
    <message>
        <source>%1: must be an object with title, min, max or scale</source>
        <translation>%1: muss ein Objekt mit title, min, max oder scale sein</translation>
    </message>
    <message>
        <source>%1: must be a text or a number</source>
        <translation>%1: muss ein Text oder eine Zahl sein</translation>
    </message>
    <message>
        <source>%1: unknown field; use title, min, max or scale</source>
        <translation>%1: unbekanntes Feld; erlaubt sind title, min, max und scale</translation>
    </message>
    <message>
        <source>%1: must be auto, linear or log, got &quot;%2&quot;</source>
        <translation>%1: muss auto, linear oder log sein, nicht „%2“</translation>
    </message>
    <message>
        <source>hide: unknown part &quot;%1&quot;; use %2</source>
        <translation>hide: unbekannter Teil „%1“; erlaubt sind %2</translation>
    </message>
</context>
<context>
    <name>FigureParts</name>
    <message>
        <source>Predictions</source>
        <translation>Vorhersagen</translation>
    </message>
    <message>
        <source>Published values</source>
        <translation>Veröffentlichte Werte</translation>
    </message>
    <message>
        <source>Ideal scaling</source>
        <translation>Ideale Skalierung</translation>
    </message>
    <message>
        <source>Limit or target</source>
        <translation>Grenze oder Ziel</translation>
    </message>
    <message>
        <source>Finding</source>
        <translation>Befund</translation>
    </message>
    <message>
        <source>Error bars</source>
        <translation>Fehlerbalken</translation>
    </message>
    <message>
        <source>Bands</source>
        <translation>Bänder</translation>
    </message>
    <message>
        <source>Event marks</source>
        <translation>Ereignismarken</translation>
    </message>
    <message>
        <source>Mark labels</source>
        <translation>Text der Marken</translation>
    </message>
    <message>
        <source>Point labels</source>
        <translation>Text der Punkte</translation>
    </message>
    <message>
        <source>Bar labels</source>
        <translation>Text der Balken</translation>
    </message>
    <message>
        <source>Notes in the legend</source>
        <translation>Hinweise in der Legende</translation>
    </message>
    <message>
        <source>Legend</source>
        <translation>Legende</translation>
    </message>
    <message>
        <source>Grid</source>
        <translation>Gitter</translation>
    </message>
    <message>
        <source>intervals are not shown</source>
        <translation>Intervalle sind nicht dargestellt</translation>
    </message>
</context>
<context>
    <name>FigureRecipe</name>
    <message>
        <source>%1, figure %2: %3.</source>
        <translation>%1, Abbildung %2: %3.</translation>
    </message>
    <message>
        <source>chart: unknown chart &quot;%1&quot;</source>
        <translation>chart: unbekanntes Diagramm „%1“</translation>
    </message>
    <message>
        <source>%1 is not a figure list: expected a JSON array.</source>
        <translation>%1 ist keine Abbildungsliste: Erwartet wird ein JSON-Array.</translation>
    </message>
    <message>
        <source>%1 is not a figure list: %2 at byte %3.</source>
        <translation>%1 ist keine Abbildungsliste: %2 bei Byte %3.</translation>
    </message>
    <message>
        <source>Cannot save the figure&apos;s export settings: %1</source>
        <translation>Die Exporteinstellungen der Abbildung können nicht gespeichert werden: %1</translation>
    </message>
    <message>
        <source>This is not a figure recipe (saved export settings): the field ringside_figure must be 1</source>
        <translation>ringside_figure: muss 1 sein; dies ist kein Abbildungsrezept (gespeicherte Exporteinstellungen)</translation>
    </message>
    <message>
        <source>The figure list %1 is empty. Delete the file to start a new list.</source>
        <translation>%1 ist leer. Löschen Sie die Datei, um eine neue Abbildungsliste anzulegen.</translation>
    </message>
</context>
<context>
    <name>FigureResult</name>
    <message>
        <source>%1 (%2 and %3 more)</source>
        <translation>%1 (%2 und %3 weitere)</translation>
    </message>
    <message>
        <source>%1 for all</source>
        <translation>%1 bei allen</translation>
    </message>
    <message>
        <source>lowest %1, highest %2</source>
        <translation>Minimum %1, Maximum %2</translation>
    </message>
    <message>
        <source>%1 at %2</source>
        <translation>%1 bei %2</translation>
    </message>
    <message>
        <source>from %1 to %2</source>
        <translation>von %1 bis %2</translation>
    </message>
    <message>
        <source>%1, lowest %2</source>
        <translation>%1, Minimum %2</translation>
    </message>
    <message>
        <source>%1, highest %2</source>
        <translation>%1, Maximum %2</translation>
    </message>
    <message>
        <source>%1 against %2 – %3.</source>
        <translation>%1 über %2 – %3.</translation>
    </message>
    <message>
        <source>%1 by %2 – %3.</source>
        <translation>%1 nach %2 – %3.</translation>
    </message>
    <message>
        <source>length %1, of which %2</source>
        <translation>Länge %1, davon %2</translation>
    </message>
    <message>
        <source>%1, mean of the lanes – %2.</source>
        <translation>%1, Mittel der Spuren – %2.</translation>
    </message>
    <message>
        <source>Peak by %1 – %2.</source>
        <translation>Spitze nach %1 – %2.</translation>
    </message>
    <message>
        <source>row %1, column %2</source>
        <translation>Zeile %1, Spalte %2</translation>
    </message>
    <message>
        <source>Cells give %1 (%2; %3) – %4.</source>
        <translation>Die Zellen zeigen %1 (%2; %3) – %4.</translation>
    </message>
    <message>
        <source>and %1 more</source>
        <translation>und %1 weitere</translation>
    </message>
    <message>
        <source>%1 from %2 to %3</source>
        <translation>%1 von %2 bis %3</translation>
    </message>
</context>
<context>
    <name>FigureSpans</name>
    <message>
        <source>run</source>
        <translation>Lauf</translation>
    </message>
    <message>
        <source>kind</source>
        <translation>Art</translation>
    </message>
    <message>
        <source>start, %1</source>
        <translation>Beginn, %1</translation>
    </message>
    <message>
        <source>end, %1</source>
        <translation>Ende, %1</translation>
    </message>
    <message>
        <source>micro-batch</source>
        <translation>Mikro-Batch</translation>
    </message>
</context>
<context>
    <name>FigureStyle</name>
    <message>
        <source>Slide, 16:9</source>
        <translation>Folie, 16:9</translation>
    </message>
    <message>
        <source>size_mm: must be two numbers, width and height in mm</source>
        <translation>size_mm: müssen zwei Zahlen sein, Breite und Höhe in mm</translation>
    </message>
    <message>
        <source>Single column, 85 mm</source>
        <translation>Einspaltig, 85 mm</translation>
    </message>
    <message>
        <source>Page width, 175 mm</source>
        <translation>Seitenbreite, 175 mm</translation>
    </message>
    <message>
        <source>size_mm: each side must be 20 to 2000 mm, got %1 x %2</source>
        <translation>size_mm: Jede Seite muss 20 bis 2000 mm lang sein, ist %1 × %2</translation>
    </message>
    <message>
        <source>dpi: must be 36 to 2400, got %1</source>
        <translation>dpi: muss 36 bis 2400 sein, ist %1</translation>
    </message>
    <message>
        <source>font_pt: must be 3 to 96 points, got %1</source>
        <translation>font_pt: muss 3 bis 96 Punkt sein, ist %1</translation>
    </message>
    <message>
        <source>dpi: the image would exceed 400 million pixels; reduce dpi or size_mm</source>
        <translation>dpi: Das Bild hätte über 400 Millionen Pixel; verringern Sie dpi oder size_mm</translation>
    </message>
    <message>
        <source>look: must be paper, slide, dark or transparent, got &quot;%1&quot;</source>
        <translation>look: muss paper, slide, dark oder transparent sein, ist „%1“</translation>
    </message>
</context>
<context>
    <name>FigureSubjects</name>
    <message>
        <source>unfinished</source>
        <translation>unvollständig</translation>
    </message>
    <message>
        <source>calibrated on one worker</source>
        <translation>kalibriert an einem Worker</translation>
    </message>
    <message>
        <source>not an independent check: the prediction was calibrated on a plotted run</source>
        <translation>die Vorhersage ist an einem gezeigten Lauf kalibriert, also nicht unabhängig</translation>
    </message>
    <message>
        <source>times are means over all phases, and a run with more workers may end before a planned change</source>
        <translation>die Zeiten sind Mittel über alle Phasen, und ein Lauf mit mehr Workern kann vor einer geplanten Änderung enden</translation>
    </message>
    <message>
        <source>disturbed (%1)</source>
        <translation>gestört (weil %1)</translation>
    </message>
</context>
<context>
    <name>FigureTable</name>
    <message>
        <source>series</source>
        <translation>Reihe</translation>
    </message>
    <message>
        <source>95 % confidence interval (half-width)</source>
        <translation>95-%-Konfidenzintervall (halbe Breite)</translation>
    </message>
    <message>
        <source>95 % confidence interval (factor around the value)</source>
        <translation>95-%-Konfidenzintervall (Faktor)</translation>
    </message>
</context>
<context>
    <name>Forecast</name>
    <message>
        <source>approximate</source>
        <translation>genähert</translation>
    </message>
    <message>
        <source>predicted</source>
        <translation>vorhergesagt</translation>
    </message>
    <message>
        <source>simulated</source>
        <translation>simuliert</translation>
    </message>
</context>
<context>
    <name>Glossary</name>
    <message>
        <source>worker</source>
        <translation>Worker</translation>
    </message>
    <message>
        <source>server</source>
        <translation>Server</translation>
    </message>
    <message>
        <source>node</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>replica</source>
        <translation>Replikat</translation>
    </message>
    <message>
        <source>weights</source>
        <translation>Gewichte</translation>
    </message>
    <message>
        <source>gradient</source>
        <translation>Gradient</translation>
    </message>
    <message>
        <source>W</source>
        <translation>W</translation>
    </message>
    <message>
        <source>mini-batch</source>
        <translation>Mini-Batch</translation>
    </message>
    <message>
        <source>batch</source>
        <translation>Batch</translation>
    </message>
    <message>
        <source>step</source>
        <translation>Schritt</translation>
    </message>
    <message>
        <source>round</source>
        <translation>Runde</translation>
    </message>
    <message>
        <source>epoch</source>
        <translation>Epoche</translation>
    </message>
    <message>
        <source>update</source>
        <translation>Update</translation>
    </message>
    <message>
        <source>replica spread</source>
        <translation>Streuung der Replikate</translation>
    </message>
    <message>
        <source>eager</source>
        <translation>Eager</translation>
    </message>
    <message>
        <source>partial allreduce</source>
        <translation>partielles Allreduce</translation>
    </message>
    <message>
        <source>contribution</source>
        <translation>Beitrag, Beiträge</translation>
    </message>
    <message>
        <source>quorum</source>
        <translation>Quorum</translation>
    </message>
    <message>
        <source>late streak, null streak</source>
        <translation>späte Serie, Null-Serie</translation>
    </message>
    <message>
        <source>streak</source>
        <translation>Serie</translation>
    </message>
    <message>
        <source>drift</source>
        <translation>Drift</translation>
    </message>
    <message>
        <source>message</source>
        <translation>Nachricht</translation>
    </message>
    <message>
        <source>chunk</source>
        <translation>Chunk</translation>
    </message>
    <message>
        <source>shard</source>
        <translation>Shard</translation>
    </message>
    <message>
        <source>push, pull</source>
        <translation>Push, Pull</translation>
    </message>
    <message>
        <source>reduce-scatter</source>
        <translation>Reduce-Scatter</translation>
    </message>
    <message>
        <source>allgather</source>
        <translation>Allgather</translation>
    </message>
    <message>
        <source>allreduce</source>
        <translation>Allreduce</translation>
    </message>
    <message>
        <source>segment</source>
        <translation>Segment</translation>
    </message>
    <message>
        <source>control message</source>
        <translation>Steuernachricht</translation>
    </message>
    <message>
        <source>cluster time</source>
        <translation>Clusterzeit</translation>
    </message>
    <message>
        <source>wall time</source>
        <translation>Echtzeit</translation>
    </message>
    <message>
        <source>latency</source>
        <translation>Latenz</translation>
    </message>
    <message>
        <source>alpha, α</source>
        <translation>Alpha, α</translation>
    </message>
    <message>
        <source>bandwidth</source>
        <translation>Bandbreite</translation>
    </message>
    <message>
        <source>jitter</source>
        <translation>Jitter</translation>
    </message>
    <message>
        <source>training loss, test loss</source>
        <translation>Trainings-Loss, Test-Loss</translation>
    </message>
    <message>
        <source>loss</source>
        <translation>Loss</translation>
    </message>
    <message>
        <source>compute</source>
        <translation>Rechnen</translation>
    </message>
    <message>
        <source>computing</source>
        <translation>rechnet</translation>
    </message>
    <message>
        <source>exposed communication</source>
        <translation>sichtbare Kommunikation</translation>
    </message>
    <message>
        <source>wait</source>
        <translation>Warten</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>Warten</translation>
    </message>
    <message>
        <source>straggler</source>
        <translation>Straggler</translation>
    </message>
    <message>
        <source>barrier</source>
        <translation>Barriere</translation>
    </message>
    <message>
        <source>fault</source>
        <translation>Störung</translation>
    </message>
    <message>
        <source>restart</source>
        <translation>Neustart</translation>
    </message>
    <message>
        <source>measured</source>
        <translation>gemessen</translation>
    </message>
    <message>
        <source>emulated</source>
        <translation>emuliert</translation>
    </message>
    <message>
        <source>calibration</source>
        <translation>Kalibrierung</translation>
    </message>
    <message>
        <source>calibrated</source>
        <translation>kalibriert</translation>
    </message>
    <message>
        <source>critical path</source>
        <translation>kritischer Pfad</translation>
    </message>
    <message>
        <source>fork</source>
        <translation>Fork</translation>
    </message>
    <message>
        <source>checkpoint</source>
        <translation>Checkpoint</translation>
    </message>
    <message>
        <source>full round</source>
        <translation>volle Runde</translation>
    </message>
    <message>
        <source>outer step</source>
        <translation>äußerer Schritt</translation>
    </message>
    <message>
        <source>communication</source>
        <translation>Kommunikation</translation>
    </message>
    <message>
        <source>unit</source>
        <translation>Einheit</translation>
    </message>
    <message>
        <source>gather</source>
        <translation>Sammeln</translation>
    </message>
    <message>
        <source>rack</source>
        <translation>Rack</translation>
    </message>
    <message>
        <source>A collective after which each worker holds every worker&apos;s chunk. It is the second half of a ring allreduce.</source>
        <translation>Danach hält jeder Worker die Chunks aller Worker. Es ist die zweite Hälfte eines Ring-Allreduce.</translation>
    </message>
    <message>
        <source>A collective after which each worker holds the sum of all gradients.</source>
        <translation>Eine kollektive Operation, nach der jeder Worker die Summe aller Gradienten hält.</translation>
    </message>
    <message>
        <source>A collective after which each worker holds the sum of one chunk. It is the first half of a ring allreduce.</source>
        <translation>Danach hält jeder Worker die Summe eines Chunks. Es ist die erste Hälfte eines Ring-Allreduce.</translation>
    </message>
    <message>
        <source>A group of workers with fast links among them and slower links to other racks.</source>
        <translation>Eine Gruppe von Workern mit schnellen Links untereinander und langsameren zu anderen Racks.</translation>
    </message>
    <message>
        <source>A new process replaces a dead worker, receives the current weights and rejoins at an agreed step.</source>
        <translation>Ein neuer Prozess ersetzt einen toten Worker, erhält die aktuellen Gewichte und nimmt ab einem vereinbarten Schritt wieder teil.</translation>
    </message>
    <message>
        <source>A parameter server process: it stores a shard of the weights, applies gradients and returns the new weights.</source>
        <translation>Ein Parameter-Server-Prozess: Er hält einen Shard der Gewichte, wendet Gradienten an und liefert die neuen Gewichte.</translation>
    </message>
    <message>
        <source>A part of the model, usually a layer, that is computed and exchanged as a whole.</source>
        <translation>Ein Teil des Modells, meist eine Schicht, der als Ganzes berechnet und ausgetauscht wird.</translation>
    </message>
    <message>
        <source>A random delay that is added to the latency of each message.</source>
        <translation>Eine zufällige Verzögerung zusätzlich zur Latenz jeder Nachricht.</translation>
    </message>
    <message>
        <source>A worker pushes its gradient to a server and pulls the weights from it.</source>
        <translation>Ein Worker sendet seinen Gradienten an einen Server (Push) und holt die Gewichte (Pull).</translation>
    </message>
    <message>
        <source>All parameters of the model, stored as one vector.</source>
        <translation>Alle Parameter des Modells als ein Vektor.</translation>
    </message>
    <message>
        <source>All settings of a run, stored as JSON.</source>
        <translation>Alle Einstellungen eines Laufs, als JSON gespeichert.</translation>
    </message>
    <message>
        <source>An eager-SGD round that waits for all workers, which bounds staleness.</source>
        <translation>Eine Eager-SGD-Runde, die auf alle Worker wartet und so die Staleness begrenzt.</translation>
    </message>
    <message>
        <source>An injected failure: a killed, frozen or slowed node, a cut link, a dropped message or a NaN gradient.</source>
        <translation>Ein absichtlicher Fehler: ein beendeter, eingefrorener oder gebremster Knoten, ein getrennter Link, eine verworfene Nachricht oder ein NaN-Gradient.</translation>
    </message>
    <message>
        <source>Computed by running the algorithm in virtual time, without processes.</source>
        <translation>Durch Ausführen des Algorithmus in virtueller Zeit berechnet, ohne Prozesse.</translation>
    </message>
    <message>
        <source>Computed from a formula.</source>
        <translation>Mit einer Formel berechnet.</translation>
    </message>
    <message>
        <source>Consecutive rounds in which a worker contributes no fresh gradient (late) or no gradient at all (null).</source>
        <translation>Aufeinanderfolgende Runden, in denen ein Worker keinen frischen oder gar keinen Gradienten beiträgt.</translation>
    </message>
    <message>
        <source>Data sent from one node to another. Sizes exclude headers.</source>
        <translation>Daten, die ein Knoten an einen anderen sendet. Größen gelten ohne Header.</translation>
    </message>
    <message>
        <source>Elapsed real time.</source>
        <translation>Die wirklich verstrichene Zeit.</translation>
    </message>
    <message>
        <source>Elapsed time in the emulated cluster. Charts and run files use it.</source>
        <translation>Die verstrichene Zeit im emulierten Cluster. Diagramme und Laufdateien verwenden sie.</translation>
    </message>
    <message>
        <source>The number of gradients in each of four states: applied on time, applied late, pending and dropped.</source>
        <translation>Jeder berechnete Gradient wird frisch oder veraltet angewendet, steht aus oder wird verworfen.</translation>
    </message>
    <message>
        <source>In DiLoCo, an optimizer step on the averaged weight change, with its own learning rate and momentum.</source>
        <translation>Bei DiLoCo ein Optimizer-Schritt auf der gemittelten Gewichtsänderung, mit eigener Lernrate und eigenem Momentum.</translation>
    </message>
    <message>
        <source>One stage of a collective. A ring allreduce of 4 workers has 6 hops.</source>
        <translation>Eine Stufe einer kollektiven Operation. Ein Ring-Allreduce mit 4 Workern hat 6 Hops.</translation>
    </message>
    <message>
        <source>Real processes and gradients, with compute and network times taken from the scenario.</source>
        <translation>Echte Prozesse und Gradienten; Rechen- und Netzzeiten stammen aus dem Szenario.</translation>
    </message>
    <message>
        <source>Runs of a scenario over a grid of settings and seeds.</source>
        <translation>Läufe eines Szenarios über ein Gitter von Einstellungen und Seeds.</translation>
    </message>
    <message>
        <source>The SQLite file that a run writes while it trains. Every view is drawn from it.</source>
        <translation>Die SQLite-Datei, die ein Lauf beim Training schreibt. Jede Ansicht entsteht aus ihr.</translation>
    </message>
    <message>
        <source>The chain of dependent computations and messages that determines a run&apos;s duration.</source>
        <translation>Die Kette abhängiger Berechnungen und Nachrichten, die die Dauer eines Laufs bestimmt.</translation>
    </message>
    <message>
        <source>The data rate of a node&apos;s link in each direction, B in formulas.</source>
        <translation>Die Datenrate des Links eines Knotens pro Richtung, in Formeln B.</translation>
    </message>
    <message>
        <source>The derivative of the loss with respect to the weights. In formulas, W is its size in bytes.</source>
        <translation>Die Ableitung des Loss nach den Gewichten. In Formeln ist W seine Größe in Bytes.</translation>
    </message>
    <message>
        <source>The fraction of segments that are lost and sent again after a timeout.</source>
        <translation>Der Anteil der Segmente, die verloren gehen und nach einem Timeout erneut gesendet werden.</translation>
    </message>
    <message>
        <source>The number of updates between reading the weights and applying the gradient computed from them. A fresh gradient has staleness 0.</source>
        <translation>Die Zahl der Updates zwischen dem Lesen der Gewichte und dem Anwenden des daraus berechneten Gradienten. Ein frischer Gradient hat Staleness 0.</translation>
    </message>
    <message>
        <source>The optimizer step, which applies the mean gradient to the weights.</source>
        <translation>Der Optimizer-Schritt, der den mittleren Gradienten auf die Gewichte anwendet.</translation>
    </message>
    <message>
        <source>The part of a gradient that one message of a collective carries. A ring has one chunk per worker.</source>
        <translation>Der Teil eines Gradienten in einer Nachricht. Ein Ring hat einen Chunk pro Worker.</translation>
    </message>
    <message>
        <source>The part of a step that is neither compute nor update: exposed communication plus waiting.</source>
        <translation>Der Teil eines Schritts außer Rechnen und Update: sichtbare Kommunikation plus Warten.</translation>
    </message>
    <message>
        <source>The part of the weights that one server or one fully sharded worker stores.</source>
        <translation>Der Teil der Gewichte, den ein Server oder ein Worker bei FSDP hält.</translation>
    </message>
    <message>
        <source>The residual is the part of a gradient that compression did not send. Error feedback adds it to the next gradient.</source>
        <translation>Das Residuum ist der Teil eines Gradienten, den die Kompression nicht gesendet hat. Error Feedback addiert es zum nächsten Gradienten.</translation>
    </message>
    <message>
        <source>The root mean squared distance of the replicas from their mean.</source>
        <translation>Die Wurzel des mittleren quadrierten Abstands der Replikate von ihrem Mittel.</translation>
    </message>
    <message>
        <source>The sum of the gradients that a worker has computed but not yet contributed.</source>
        <translation>Die Summe der Gradienten, die ein Worker berechnet, aber noch nicht beigetragen hat.</translation>
    </message>
    <message>
        <source>The time from the first bit leaving the sender to its arrival, alpha in formulas.</source>
        <translation>Die Zeit vom Senden des ersten Bits bis zu seiner Ankunft, in Formeln alpha.</translation>
    </message>
    <message>
        <source>The value of the loss function on the training samples, or on held-out test samples.</source>
        <translation>Der Wert der Loss-Funktion auf den Trainings- oder den zurückgehaltenen Test-Samples.</translation>
    </message>
    <message>
        <source>The weights that would result if every gradient had been applied immediately.</source>
        <translation>Die Gewichte, die entstünden, wenn jeder Gradient sofort angewendet würde.</translation>
    </message>
    <message>
        <source>Time spent computing gradients.</source>
        <translation>Die Zeit für das Berechnen von Gradienten.</translation>
    </message>
    <message>
        <source>Timed with a clock in real processes.</source>
        <translation>In echten Prozessen mit einer Uhr gestoppt.</translation>
    </message>
    <message>
        <source>Weights stored in a run file, from which a fork can start.</source>
        <translation>In der Laufdatei gespeicherte Gewichte, von denen ein Fork starten kann.</translation>
    </message>
    <message>
        <source>What a worker adds to a round: fresh gradients, stale gradients or zeros.</source>
        <translation>Was ein Worker in eine Runde einbringt: frische Gradienten, veraltete Gradienten oder Nullen.</translation>
    </message>
    <message>
        <source>deviation</source>
        <translation>Abweichung</translation>
    </message>
    <message>
        <source>gradient counts</source>
        <translation>Gradientenbilanz</translation>
    </message>
    <message>
        <source>hop</source>
        <translation>Hop</translation>
    </message>
    <message>
        <source>initiator</source>
        <translation>Initiator</translation>
    </message>
    <message>
        <source>pace</source>
        <translation>Tempo</translation>
    </message>
    <message>
        <source>packet loss</source>
        <translation>Paketverlust</translation>
    </message>
    <message>
        <source>predicted</source>
        <translation>vorhergesagt</translation>
    </message>
    <message>
        <source>reference weights</source>
        <translation>Referenzgewichte</translation>
    </message>
    <message>
        <source>residual, error feedback</source>
        <translation>Residuum, Error Feedback</translation>
    </message>
    <message>
        <source>run file</source>
        <translation>Laufdatei</translation>
    </message>
    <message>
        <source>scenario</source>
        <translation>Szenario</translation>
    </message>
    <message>
        <source>send buffer, pending</source>
        <translation>Sendepuffer, ausstehend</translation>
    </message>
    <message>
        <source>server queue</source>
        <translation>Server-Queue</translation>
    </message>
    <message>
        <source>simulated</source>
        <translation>simuliert</translation>
    </message>
    <message>
        <source>slow motion, fast-forward</source>
        <translation>Zeitlupe, Zeitraffer</translation>
    </message>
    <message>
        <source>staleness, stale, fresh</source>
        <translation>Staleness, veraltet, frisch</translation>
    </message>
    <message>
        <source>sweep</source>
        <translation>Sweep</translation>
    </message>
    <message>
        <source>A new run that branches from another at a given step and uses different settings.</source>
        <translation>Ein neuer Lauf, der bei einem Schritt von einem anderen abzweigt und andere Einstellungen verwendet.</translation>
    </message>
    <message>
        <source>A published equation is taken from arXiv 1909.02061, as quoted in reviews of that paper. It is marked as adapted where Ringside fills in missing details, such as the case of several servers.</source>
        <translation>Eine publizierte Gleichung stammt aus arXiv 1909.02061, wie Rezensionen sie zitieren. Sie heißt adaptiert, wo Ringside fehlende Details ergänzt, etwa den Fall mehrerer Server.</translation>
    </message>
    <message>
        <source>published, adapted</source>
        <translation>publiziert, adaptiert</translation>
    </message>
    <message>
        <source>A message without payload. It skips the queues, so only latency delays it.</source>
        <translation>Eine Nachricht ohne Nutzdaten. Sie braucht eine Latenz und umgeht Warteschlangen.</translation>
    </message>
    <message>
        <source>A packet: the amount of data that a link sends before it switches to the next destination.</source>
        <translation>Die Datenmenge, die ein Link sendet, bevor er zum nächsten Ziel wechselt.</translation>
    </message>
    <message>
        <source>A separate measurement of this computer&apos;s compute and message times, from which epoch times are predicted.</source>
        <translation>Eine Messung von Rechenzeit und Nachrichtenkosten für das Modell, unabhängig von den verglichenen Läufen.</translation>
    </message>
    <message>
        <source>A worker that is slower than the others. Ringside marks a worker as a straggler if its compute time is at least 1.25 times the median.</source>
        <translation>Ein Worker, der langsamer ist als die anderen. Er wird markiert, wenn er mindestens 1,25-mal so lange rechnet wie der Median.</translation>
    </message>
    <message>
        <source>How fast an emulated run proceeds compared with real time. The pace does not affect results.</source>
        <translation>Clustersekunden pro Sekunde Echtzeit. Es beeinflusst keine Ergebnisse.</translation>
    </message>
    <message>
        <source>One pass over the training set. An incomplete last batch is dropped, so charts extrapolate the epoch time to the full training set.</source>
        <translation>Ein Durchlauf durch die Trainingsdaten. Ein unvollständiger letzter Batch entfällt; Diagramme rechnen die Epochenzeit entsprechend hoch.</translation>
    </message>
    <message>
        <source>The allgather of a layer&apos;s weights before its forward or backward pass, as in FSDP.</source>
        <translation>Das Allgather der Gewichte einer Einheit vor ihrem Forward- oder Backward-Pass.</translation>
    </message>
    <message>
        <source>The difference between the actual and the predicted epoch time, as a percentage of the predicted time.</source>
        <translation>Die Epochenzeit des Laufs minus die des Modells, in Prozent des Modells.</translation>
    </message>
    <message>
        <source>The squared distance between a worker&apos;s weights and the weights it would have if no gradient were late.</source>
        <translation>Der quadrierte Abstand eines Replikats von den Referenzgewichten.</translation>
    </message>
    <message>
        <source>Eager-SGD (arXiv 1908.04207) starts the allreduce before all workers are ready. Late workers contribute stale gradients or zeros.</source>
        <translation>Eager-SGD (arXiv 1908.04207) startet das Allreduce, bevor alle Worker bereit sind. Verspätete Worker tragen veraltete Gradienten oder Nullen bei.</translation>
    </message>
    <message>
        <source>Eager-SGD&apos;s equivalent of a step: one allreduce, which may start before all workers are ready.</source>
        <translation>Das Gegenstück zum Schritt bei Eager-SGD: ein Allreduce, das starten darf, bevor alle Worker bereit sind.</translation>
    </message>
    <message>
        <source>The number of workers that have a gradient ready when an eager-SGD round starts. Quorum allreduce waits for a set number.</source>
        <translation>Die Zahl der Worker, die beim Start einer Eager-SGD-Runde einen Gradienten fertig haben. Quorum-Allreduce wartet auf eine vorgegebene Zahl.</translation>
    </message>
    <message>
        <source>The worker that starts an eager-SGD round: the fastest in solo allreduce, a random one in majority allreduce, or the one that completes the quorum.</source>
        <translation>Der Worker, der eine Eager-SGD-Runde startet: der schnellste, ein zufälliger oder der, der das Quorum vollmacht.</translation>
    </message>
    <message>
        <source>Time spent waiting for a server that is serving other workers or applying an update. Exported data labels this wait &quot;hub&quot;.</source>
        <translation>Warten auf einen Server, der mit anderen Workern oder seinem Update beschäftigt ist. In Exporten heißt es hub.</translation>
    </message>
    <message>
        <source>Time that a node spends sending and that does not overlap its computation.</source>
        <translation>Zeit, in der ein Knoten sendet, ohne zugleich zu rechnen.</translation>
    </message>
    <message>
        <source>A process that computes gradients. It holds a replica of the model, or a part of one.</source>
        <translation>Ein Prozess, der Gradienten berechnet. Er hält ein Replikat oder einen Teil davon.</translation>
    </message>
    <message>
        <source>Consecutive layers that one worker computes in pipeline parallelism. With the interleaved schedule, a worker has several virtual stages.</source>
        <translation>Aufeinanderfolgende Schichten, die ein Worker bei Pipeline-Parallelität berechnet. Beim verschränkten Schedule hat ein Worker mehrere virtuelle Stufen.</translation>
    </message>
    <message>
        <source>One copy of the model: on one worker or, with pipeline or tensor parallelism, split across several.</source>
        <translation>Eine Kopie des Modells: auf einem Worker oder, bei Pipeline- oder Tensor-Parallelität, auf mehrere verteilt.</translation>
    </message>
    <message>
        <source>One mini-batch per replica, the gradient exchange and the update. The GUI counts steps from 1; run files and scenarios count from 0.</source>
        <translation>Ein Mini-Batch pro Replikat, der Austausch der Gradienten und das Update. Die GUI zählt Schritte ab 1, Laufdateien und Szenarien zählen ab 0.</translation>
    </message>
    <message>
        <source>One of the equal parts into which a pipeline splits a mini-batch, so that several stages can work at once.</source>
        <translation>Einer der gleich großen Teile, in die eine Pipeline einen Mini-Batch zerlegt, damit mehrere Stufen gleichzeitig arbeiten können.</translation>
    </message>
    <message>
        <source>One of the workers that each hold a slice of the same layers in tensor parallelism.</source>
        <translation>Einer der Worker, die bei Tensor-Parallelität je einen Teil derselben Schichten halten.</translation>
    </message>
    <message>
        <source>The outputs of a layer. A worker stores them from the forward pass until the backward pass needs them.</source>
        <translation>Die Ausgaben einer Schicht. Ein Worker speichert sie vom Vorwärtsdurchlauf, bis der Rückwärtsdurchlauf sie braucht.</translation>
    </message>
    <message>
        <source>The samples from which one replica computes one gradient. The batch size is per replica.</source>
        <translation>Die Samples, aus denen ein Replikat einen Gradienten berechnet. Die Batchgröße gilt pro Replikat.</translation>
    </message>
    <message>
        <source>Time in which a pipeline stage is idle, mainly while the pipeline fills and drains.</source>
        <translation>Zeit, in der eine Pipeline-Stufe untätig ist, vor allem während sich die Pipeline füllt und leert.</translation>
    </message>
    <message>
        <source>activations</source>
        <translation>Aktivierungen</translation>
    </message>
    <message>
        <source>micro-batch</source>
        <translation>Mikro-Batch</translation>
    </message>
    <message>
        <source>pipeline bubble</source>
        <translation>Pipeline-Blase</translation>
    </message>
    <message>
        <source>stage</source>
        <translation>Stufe</translation>
    </message>
    <message>
        <source>tensor rank</source>
        <translation>Tensor-Rang</translation>
    </message>
    <message>
        <source>gradient computation</source>
        <translation>Gradientenberechnung</translation>
    </message>
    <message>
        <source>The animation slows a step down, gives waiting its share of the time, and speeds up only while every worker computes. Training is not affected.</source>
        <translation>Die Animation verlangsamt einen Schritt, gibt dem Warten seinen Anteil an der Zeit und beschleunigt nur, solange alle Worker rechnen. Das Training bleibt unberührt.</translation>
    </message>
    <message>
        <source>MFU</source>
        <translation>MFU</translation>
    </message>
    <message>
        <source>Model FLOPs utilization: the floating-point operations that a step needs without recomputation, divided by those that the GPUs could perform in its time.</source>
        <translation>Model FLOPs Utilization: die Gleitkommaoperationen, die ein Schritt ohne Neuberechnung braucht, geteilt durch die, welche die GPUs in seiner Zeit ausführen könnten.</translation>
    </message>
    <message>
        <source>Storing only some activations in the forward pass and computing the others again in the backward pass. It is also called activation checkpointing.</source>
        <translation>Der Vorwärtsdurchlauf speichert nur einige Aktivierungen, die übrigen werden im Rückwärtsdurchlauf neu berechnet. Das heißt auch Activation Checkpointing.</translation>
    </message>
    <message>
        <source>With tensor parallelism: the tensor ranks also divide the activations of norms and residual connections, along the sequence.</source>
        <translation>Bei Tensor-Parallelität: Die Tensor-Ränge teilen auch die Aktivierungen der Normierungen und Residualverbindungen auf, entlang der Sequenz.</translation>
    </message>
    <message>
        <source>activation recomputation</source>
        <translation>Neuberechnung der Aktivierungen</translation>
    </message>
    <message>
        <source>sequence parallelism</source>
        <translation>Sequenz-Parallelität</translation>
    </message>
    <message>
        <source>As a cause of waiting: time spent waiting for a worker that computes at normal speed. A server waits like this in every step.</source>
        <translation>Als Warteursache: Wartezeit auf einen Worker, der mit normaler Geschwindigkeit rechnet. Ein Server wartet so in jedem Schritt.</translation>
    </message>
    <message>
        <source>Time in which a node is blocked and not sending. It is yellow in every view. Its cause is a straggler, a link, a server queue, a barrier, a pipeline bubble or another worker&apos;s gradient computation. The straggler&apos;s share is the part that would disappear without stragglers.</source>
        <translation>Zeit, in der ein Knoten blockiert ist und nicht sendet. Sie ist in jeder Ansicht gelb. Ihre Ursache ist ein Straggler, ein Link, eine Server-Warteschlange, eine Barriere, eine Pipeline-Blase oder die Gradientenberechnung eines anderen Workers. Der Anteil des Stragglers ist der Teil, der ohne Straggler wegfiele.</translation>
    </message>
    <message>
        <source>Time spent waiting for an eager-SGD round to start, as far as it would remain without stragglers.</source>
        <translation>Warten auf den Start einer Eager-SGD-Runde, soweit es auch ohne Straggler bliebe.</translation>
    </message>
    <message>
        <source>A group of gradients that are reduced in one allreduce as soon as all of them are ready.</source>
        <translation>Eine Gruppe von Gradienten, die in einem Allreduce reduziert wird, sobald alle fertig sind.</translation>
    </message>
    <message>
        <source>A scenario that describes a model only by its sizes and times, so that it is simulated but not trained.</source>
        <translation>Ein Szenario, das ein Modell nur durch Größen und Zeiten beschreibt. Es wird simuliert, aber nicht trainiert.</translation>
    </message>
    <message>
        <source>A worker or a server. Where GPUs are grouped, a machine with several of them.</source>
        <translation>Ein Worker oder ein Server. Wo GPUs gruppiert sind, ein Rechner mit mehreren GPUs.</translation>
    </message>
    <message>
        <source>DDP</source>
        <translation>DDP</translation>
    </message>
    <message>
        <source>Data parallelism that shards the optimizer state (stage 1), the gradients too (stage 2), or also the weights (stage 3, FSDP).</source>
        <translation>Datenparallelität, die den Optimiererzustand (Stufe 1), zusätzlich die Gradienten (Stufe 2) oder auch die Gewichte (Stufe 3, FSDP) aufteilt.</translation>
    </message>
    <message>
        <source>How the workers are divided among data, pipeline and tensor parallelism.</source>
        <translation>Wie die Worker auf Daten-, Pipeline- und Tensorparallelität verteilt sind.</translation>
    </message>
    <message>
        <source>PyTorch&apos;s DistributedDataParallel: every worker has the whole model, and gradients are averaged during the backward pass.</source>
        <translation>DistributedDataParallel von PyTorch: Jeder Worker hat das ganze Modell, und die Gradienten werden während des Rückwärtsdurchlaufs gemittelt.</translation>
    </message>
    <message>
        <source>The number of a worker, from 0, as in MPI and PyTorch.</source>
        <translation>Die Nummer eines Workers, ab 0, wie in MPI und PyTorch.</translation>
    </message>
    <message>
        <source>ZeRO, FSDP</source>
        <translation>ZeRO, FSDP</translation>
    </message>
    <message>
        <source>bucket</source>
        <translation>Bucket</translation>
    </message>
    <message>
        <source>layout</source>
        <translation>Layout</translation>
    </message>
    <message>
        <source>rank</source>
        <translation>Rang</translation>
    </message>
    <message>
        <source>timing study</source>
        <translation>Zeitstudie</translation>
    </message>
    <message>
        <source>The time in which workers send while they compute, divided by the shorter of their compute time and their sending time. At 1, communication can still take most of a step.</source>
        <translation>Die Zeit, in der Worker senden, während sie rechnen, geteilt durch die kürzere von Rechenzeit und Sendezeit. Auch bei 1 kann die Kommunikation den größten Teil eines Schritts ausmachen.</translation>
    </message>
    <message>
        <source>overlap efficiency</source>
        <translation>Überlappungseffizienz</translation>
    </message>
    <message>
        <source>The setup that a result is compared with. It differs from yours in one thing, such as the architecture or your last change.</source>
        <translation>Die Konfiguration, mit der ein Ergebnis verglichen wird. Sie unterscheidet sich von Ihrer in einem Punkt, etwa in der Architektur oder in Ihrer letzten Änderung.</translation>
    </message>
    <message>
        <source>What a choice costs in accuracy or memory, compared with its baseline.</source>
        <translation>Was eine Wahl gegenüber ihrer Vergleichsbasis an Genauigkeit oder Speicher kostet.</translation>
    </message>
    <message>
        <source>baseline</source>
        <translation>Vergleichsbasis</translation>
    </message>
    <message>
        <source>price</source>
        <translation>Preis</translation>
    </message>
</context>
<context>
    <name>Inspector</name>
    <message>
        <source>node</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>peer</source>
        <translation>Partner</translation>
    </message>
    <message>
        <source>part</source>
        <translation>Teil</translation>
    </message>
    <message>
        <source>bytes</source>
        <translation>Bytes</translation>
    </message>
    <message>
        <source>queued (s)</source>
        <translation>eingereiht (s)</translation>
    </message>
    <message>
        <source>start (s)</source>
        <translation>Beginn (s)</translation>
    </message>
    <message>
        <source>first bit (s)</source>
        <translation>erstes Bit (s)</translation>
    </message>
    <message>
        <source>delivered (s)</source>
        <translation>zugestellt (s)</translation>
    </message>
    <message>
        <source>%1 %</source>
        <translation>%1 %</translation>
    </message>
    <message>
        <source>link from %1 to %2</source>
        <translation>Link von %1 nach %2</translation>
    </message>
    <message numerus="yes">
        <source>%n message(s)</source>
        <translation>
            <numerusform>%n Nachricht</numerusform>
            <numerusform>%n Nachrichten</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 from %2 to %3, %4</source>
        <translation>%1 von %2 an %3, %4</translation>
    </message>
    <message>
        <source>%1 arrived last.</source>
        <translation>%1 kam als Letzter an.</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 s</translation>
    </message>
    <message>
        <source>size</source>
        <translation>Größe</translation>
    </message>
    <message>
        <source>dead</source>
        <translation>tot</translation>
    </message>
    <message>
        <source>Died at %1 (cluster time).</source>
        <translation>Ausgefallen bei %1 (Clusterzeit).</translation>
    </message>
    <message>
        <source>%1 waiting</source>
        <translation>%1 wartet</translation>
    </message>
    <message>
        <source>time (s)</source>
        <translation>Zeit (s)</translation>
    </message>
    <message>
        <source>event</source>
        <translation>Ereignis</translation>
    </message>
    <message>
        <source>step</source>
        <translation>Schritt</translation>
    </message>
    <message>
        <source>time in step</source>
        <translation>Zeit im Schritt</translation>
    </message>
    <message>
        <source>time</source>
        <translation>Zeit</translation>
    </message>
    <message>
        <source>duration</source>
        <translation>Dauer</translation>
    </message>
    <message>
        <source>queue time</source>
        <translation>Wartezeit</translation>
    </message>
    <message>
        <source>The message spent %1 in the sender&apos;s queue, then %2 in transit.</source>
        <translation>Die Nachricht war %1 in der Warteschlange des Senders, dann %2 unterwegs.</translation>
    </message>
    <message>
        <source>The wait lasted from %1 to %2 (%3).</source>
        <translation>Das Warten dauerte von %1 bis %2 (%3).</translation>
    </message>
    <message>
        <source>Several workers arrived last at the same time.</source>
        <translation>Mehrere Worker kamen zugleich als Letzte an.</translation>
    </message>
    <message>
        <source>In %1, this link carried %2 (total payload: %3).</source>
        <translation>In %1 übertrug dieser Link %2 mit %3 Nutzdaten.</translation>
    </message>
    <message>
        <source>This wait takes up %1 of the step.</source>
        <translation>Dieses Warten macht %1 der Schrittdauer aus.</translation>
    </message>
    <message>
        <source>The step started at %1 and took %2. The mean loss was %3.</source>
        <translation>Der Schritt begann bei %1 und dauerte %2. Der mittlere Loss betrug %3.</translation>
    </message>
    <message numerus="yes">
        <source>Runs on %1 (%2, %n core(s)). Round-trip time to the coordinator: %3.</source>
        <comment>a machine, its processor, the round trip</comment>
        <translation>
            <numerusform>Läuft auf %1 (%2, %n Kern). Umlaufzeit zum Koordinator: %3.</numerusform>
            <numerusform>Läuft auf %1 (%2, %n Kerne). Umlaufzeit zum Koordinator: %3.</numerusform>
        </translation>
    </message>
    <message>
        <source>The allreduce was triggered by %1.</source>
        <translation>Das Allreduce wurde von %1 ausgelöst.</translation>
    </message>
    <message>
        <source>since t = %1</source>
        <translation>seit t = %1</translation>
    </message>
    <message>
        <source>Whole run: %1 (compute %2, sending %3, waiting %4).</source>
        <translation>Ganzer Lauf: %1 (Rechnen %2, Senden %3, Warten %4).</translation>
    </message>
    <message>
        <source>Whole run: %1 (compute %2, sending %3, receiving or waiting %4).</source>
        <translation>Ganzer Lauf: %1 (Rechnen %2, Senden %3, Empfangen oder Warten %4).</translation>
    </message>
</context>
<context>
    <name>LayoutFigure</name>
    <message>
        <source>Data × pipeline × tensor</source>
        <translation>Daten × Pipeline × Tensor</translation>
    </message>
    <message>
        <source>estimated</source>
        <translation>geschätzt</translation>
    </message>
    <message>
        <source>Memory by layout</source>
        <translation>Speicher nach Layout</translation>
    </message>
    <message>
        <source>GPU memory</source>
        <translation>GPU-Speicher</translation>
    </message>
    <message>
        <source>memory limit</source>
        <translation>Speichergrenze</translation>
    </message>
    <message>
        <source>Memory per GPU (%1)</source>
        <translation>Speicher pro GPU (%1)</translation>
    </message>
    <message>
        <source>Memory per worker (%1)</source>
        <translation>Speicher pro Worker (%1)</translation>
    </message>
    <message>
        <source>Step time by layout</source>
        <translation>Schrittzeit nach Layout</translation>
    </message>
    <message>
        <source>Estimated step time (%1)</source>
        <translation>Geschätzte Schrittzeit (%1)</translation>
    </message>
    <message>
        <source>Step time (%1)</source>
        <translation>Schrittzeit (%1)</translation>
    </message>
    <message>
        <source>pipeline schedules: %1</source>
        <translation>Pipeline-Schedules: %1</translation>
    </message>
    <message>
        <source>from the top, %1</source>
        <translation>von oben %1</translation>
    </message>
    <message>
        <source>the last %1 of %2 layouts are left out; they rank lower or are impossible</source>
        <translation>die letzten %1 von %2 Layouts fehlen; sie sind schlechter platziert oder unmöglich</translation>
    </message>
    <message>
        <source>the micro-batch size b is %1 unless stated</source>
        <translation>die Mikro-Batch-Größe b ist %1, wo nichts anderes steht</translation>
    </message>
    <message>
        <source>a tight layout may fit with fused kernels</source>
        <translation>ein knappes Layout kann mit fusionierten Kerneln passen</translation>
    </message>
    <message>
        <source>layouts that recompute needlessly are not listed</source>
        <translation>Layouts mit unnötiger Neuberechnung sind nicht aufgeführt</translation>
    </message>
</context>
<context>
    <name>LayoutTable</name>
    <message>
        <source>%1 × micro-batch of %2</source>
        <translation>%1 × Mikro-Batch der Größe %2</translation>
    </message>
    <message>
        <source>weights</source>
        <translation>Gewichte</translation>
    </message>
    <message>
        <source>gradients</source>
        <translation>Gradienten</translation>
    </message>
    <message>
        <source>optimizer state</source>
        <translation>Optimiererzustand</translation>
    </message>
    <message>
        <source>activations</source>
        <translation>Aktivierungen</translation>
    </message>
    <message>
        <source>more without fused kernels</source>
        <translation>Mehrbedarf ohne fusionierte Kernel</translation>
    </message>
    <message>
        <source>compute</source>
        <translation>Rechnen</translation>
    </message>
    <message>
        <source>recomputation</source>
        <translation>Neuberechnung</translation>
    </message>
    <message>
        <source>bubble</source>
        <translation>Blase</translation>
    </message>
    <message>
        <source>tensor allreduce</source>
        <translation>Tensor-Allreduce</translation>
    </message>
    <message>
        <source>between stages</source>
        <translation>zwischen Stufen</translation>
    </message>
    <message>
        <source>between replicas</source>
        <translation>zwischen Replikaten</translation>
    </message>
    <message>
        <source>Does not fit: weights, gradients and optimizer state alone need %1 per GPU, but it has %2.</source>
        <translation>Passt nicht: Gewichte, Gradienten und Optimiererzustand brauchen allein %1 pro GPU, sie hat aber %2.</translation>
    </message>
    <message>
        <source>Does not fit: this layout needs at least %1 per GPU, but it has %2.</source>
        <translation>Passt nicht: Dieses Layout braucht mindestens %1 pro GPU, sie hat aber %2.</translation>
    </message>
    <message>
        <source>, no sharding</source>
        <translation>, ohne Sharding</translation>
    </message>
    <message>
        <source>%1 bytes per parameter</source>
        <translation>%1 Byte pro Parameter</translation>
    </message>
    <message>
        <source>does not fit into GPU memory</source>
        <translation>passt nicht in den GPU-Speicher</translation>
    </message>
    <message>
        <source>stragglers</source>
        <translation>Straggler</translation>
    </message>
    <message>
        <source>Assumes %1.</source>
        <translation>Angenommen sind %1.</translation>
    </message>
    <message>
        <source>impossible: %1</source>
        <translation>unmöglich: %1</translation>
    </message>
</context>
<context>
    <name>LearningFigure</name>
    <message>
        <source>%1, test accuracy</source>
        <translation>%1, Testgenauigkeit</translation>
    </message>
    <message>
        <source>%1, test loss</source>
        <translation>%1, Test-Loss</translation>
    </message>
    <message>
        <source> s</source>
        <translation> s</translation>
    </message>
    <message>
        <source>epochs</source>
        <translation>Epochen</translation>
    </message>
    <message>
        <source>test accuracy, %</source>
        <translation>Testgenauigkeit, %</translation>
    </message>
    <message>
        <source>loss</source>
        <translation>Loss</translation>
    </message>
    <message>
        <source>Test accuracy</source>
        <translation>Testgenauigkeit</translation>
    </message>
    <message>
        <source>Loss</source>
        <translation>Loss</translation>
    </message>
    <message>
        <source>cluster time</source>
        <translation>Clusterzeit</translation>
    </message>
    <message>
        <source>training loss per step</source>
        <translation>Trainings-Loss pro Schritt</translation>
    </message>
    <message>
        <source>training loss per epoch</source>
        <translation>Trainings-Loss pro Epoche</translation>
    </message>
    <message>
        <source>This is a regression model, so it has a loss but no accuracy.</source>
        <translation>Dies ist ein Regressionsmodell: Es hat einen Loss, aber keine Genauigkeit.</translation>
    </message>
    <message>
        <source>Test accuracy appears here after each epoch.</source>
        <translation>Hier erscheint nach jeder Epoche die Testgenauigkeit.</translation>
    </message>
    <message>
        <source>Start a run to see the training loss per step.</source>
        <translation>Starten Sie einen Lauf, um den Trainings-Loss pro Schritt zu sehen.</translation>
    </message>
    <message>
        <source>training, per step</source>
        <translation>Training, pro Schritt</translation>
    </message>
    <message>
        <source>training, per epoch</source>
        <translation>Training, pro Epoche</translation>
    </message>
    <message>
        <source>Test accuracy (%)</source>
        <translation>Testgenauigkeit (%)</translation>
    </message>
    <message>
        <source>Cluster time (s)</source>
        <translation>Clusterzeit (s)</translation>
    </message>
    <message>
        <source>lines are means and bands are ranges of five seeds, without those that diverged</source>
        <translation>Linien sind Mittelwerte und Bänder Spannweiten von fünf Seeds, ohne die divergierten</translation>
    </message>
    <message>
        <source>%1 at the target</source>
        <translation>%1 am Ziel</translation>
    </message>
    <message>
        <source>target: %1</source>
        <translation>Ziel: %1</translation>
    </message>
    <message>
        <source>Test loss</source>
        <translation>Test-Loss</translation>
    </message>
    <message>
        <source>Appears after the first epoch of training.</source>
        <translation>Erscheint nach der ersten Trainingsepoche.</translation>
    </message>
    <message>
        <source>time since the parent run started</source>
        <translation>Zeit seit dem Start des ursprünglichen Laufs</translation>
    </message>
    <message>
        <source>Target</source>
        <translation>Zielwert</translation>
    </message>
    <message>
        <source>Five simulated seeds, no faults</source>
        <translation>Fünf simulierte Seeds, ohne Störungen</translation>
    </message>
    <message>
        <source>lines are means of five seeds, without those that diverged</source>
        <translation>Linien sind Mittelwerte von fünf Seeds, ohne die divergierten</translation>
    </message>
</context>
<context>
    <name>Lesson</name>
    <message>
        <source>before</source>
        <translation>vorher</translation>
    </message>
    <message>
        <source>now</source>
        <translation>jetzt</translation>
    </message>
    <message>
        <source>never</source>
        <translation>nie</translation>
    </message>
    <message>
        <source>Result of the run</source>
        <translation>Ergebnis des Laufs</translation>
    </message>
    <message>
        <source>lesson %1 of %2</source>
        <translation>Lektion %1 von %2</translation>
    </message>
    <message>
        <source>en</source>
        <comment>code of the language that lessons are read in</comment>
        <translation>de</translation>
    </message>
    <message>
        <source>demonstration, lesson %1 of %2</source>
        <translation>Vorführung, Lektion %1 von %2</translation>
    </message>
    <message>
        <source>vs. %1</source>
        <translation>nach %1</translation>
    </message>
    <message>
        <source>Epoch time</source>
        <translation>Epochenzeit</translation>
    </message>
    <message>
        <source>Communication per epoch</source>
        <translation>Kommunikation pro Epoche</translation>
    </message>
    <message>
        <source>Compute time per epoch</source>
        <translation>Rechenzeit pro Epoche</translation>
    </message>
    <message>
        <source>Peak memory per worker (× model size)</source>
        <translation>Maximaler Speicher pro Worker (× Modellgröße)</translation>
    </message>
    <message>
        <source>Rounds in which worker %1 is on time</source>
        <translation>Runden, in denen Worker %1 pünktlich ist</translation>
    </message>
    <message>
        <source>Data sent per worker per step (× gradient size)</source>
        <translation>Pro Worker und Schritt gesendet (× Gradient)</translation>
    </message>
    <message>
        <source>Most consecutive rounds missed by worker %1</source>
        <translation>Längste Folge verpasster Runden von Worker %1</translation>
    </message>
    <message>
        <source>Peak activation memory per worker (× model size)</source>
        <translation>Maximaler Speicher für Aktivierungen pro Worker (× Modellgröße)</translation>
    </message>
    <message>
        <source>Micro-batches stored at once</source>
        <translation>Gleichzeitig gespeicherte Mikro-Batches</translation>
    </message>
    <message>
        <source>%1 min</source>
        <translation>%1 Min.</translation>
    </message>
    <message>
        <source>Data parallelism</source>
        <translation>Datenparallelität</translation>
    </message>
    <message>
        <source>Stragglers and eager-SGD</source>
        <translation>Straggler und Eager-SGD</translation>
    </message>
    <message>
        <source>Saving communication and memory</source>
        <translation>Kommunikation und Speicher sparen</translation>
    </message>
    <message>
        <source>Real networks and models</source>
        <translation>Echte Netze und Modelle</translation>
    </message>
    <message>
        <source>Model parallelism</source>
        <translation>Modellparallelität</translation>
    </message>
    <message>
        <source>Memory per GPU</source>
        <translation>Speicher pro GPU</translation>
    </message>
    <message>
        <source>Asynchronous training</source>
        <translation>Asynchrones Training</translation>
    </message>
    <message>
        <source>Run tab</source>
        <translation>Tab „Lauf“</translation>
    </message>
    <message>
        <source>eager-SGD as in this lesson</source>
        <translation>Eager-SGD wie in dieser Lektion</translation>
    </message>
    <message>
        <source>eager-SGD as on the Run tab</source>
        <translation>Eager-SGD wie im Tab „Lauf“</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>Einstellungen</translation>
    </message>
    <message>
        <source>Final task</source>
        <translation>Abschlussaufgabe</translation>
    </message>
    <message>
        <source>%1 (optional)</source>
        <translation>%1 (freiwillig)</translation>
    </message>
    <message>
        <source>Final accuracy with one seed: %1 against %2.</source>
        <translation>Endgenauigkeit mit einem Seed: %1 gegenüber %2.</translation>
    </message>
    <message>
        <source>Both have the Run tab&apos;s settings.</source>
        <translation>Beide haben die Einstellungen des Tabs „Lauf“.</translation>
    </message>
    <message>
        <source>%1 replicas</source>
        <translation>%1 Replikate</translation>
    </message>
</context>
<context>
    <name>LessonPageText</name>
    <message>
        <source>Situation</source>
        <translation>Situation</translation>
    </message>
    <message>
        <source>Question</source>
        <translation>Frage</translation>
    </message>
    <message>
        <source>Why</source>
        <translation>Warum</translation>
    </message>
    <message>
        <source>Transfer</source>
        <translation>Transfer</translation>
    </message>
    <message>
        <source>simulated</source>
        <translation>simuliert</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>Weiter</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>Zurück</translation>
    </message>
    <message>
        <source>Answer</source>
        <translation>Antworten</translation>
    </message>
    <message>
        <source>Skip the question</source>
        <translation>Frage überspringen</translation>
    </message>
    <message>
        <source>Show me</source>
        <translation>Zeigen</translation>
    </message>
    <message>
        <source>Architecture</source>
        <translation>Architektur</translation>
    </message>
    <message>
        <source>never</source>
        <translation>nie</translation>
    </message>
    <message>
        <source>you</source>
        <translation>Sie</translation>
    </message>
    <message>
        <source>shortest epoch first</source>
        <translation>kürzeste Epoche zuerst</translation>
    </message>
    <message>
        <source>Not quite.</source>
        <translation>Nicht ganz.</translation>
    </message>
    <message>
        <source>Answer again</source>
        <translation>Noch einmal antworten</translation>
    </message>
    <message>
        <source>Hand in</source>
        <translation>Abgeben</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Save the answers</source>
        <translation>Antworten speichern</translation>
    </message>
    <message>
        <source>Copy the answers</source>
        <translation>Antworten kopieren</translation>
    </message>
    <message>
        <source>Variation</source>
        <translation>Variante</translation>
    </message>
    <message>
        <source>Submit</source>
        <translation>Bestätigen</translation>
    </message>
    <message>
        <source>Answer the question first. You may guess.</source>
        <translation>Beantworten Sie zuerst die Frage. Sie dürfen raten.</translation>
    </message>
    <message>
        <source>The run and its result are shown after you submit your prediction.</source>
        <translation>Lauf und Ergebnis erscheinen, sobald Sie Ihre Vorhersage bestätigen.</translation>
    </message>
    <message>
        <source>What explains the result?</source>
        <translation>Was erklärt das Ergebnis?</translation>
    </message>
    <message>
        <source>These settings are incompatible. Try another combination.</source>
        <translation>Diese Einstellungen sind nicht kompatibel. Wählen Sie eine andere Kombination.</translation>
    </message>
    <message>
        <source>result</source>
        <translation>Ergebnis</translation>
    </message>
    <message>
        <source>Result: %1.</source>
        <translation>Ergebnis: %1.</translation>
    </message>
    <message>
        <source>Your prediction: %1. Result: %2.</source>
        <translation>Ihre Vorhersage: %1. Ergebnis: %2.</translation>
    </message>
    <message>
        <source>You predicted %1; the result is %2.</source>
        <translation>Sie haben %1 vorhergesagt; das Ergebnis ist %2.</translation>
    </message>
    <message>
        <source>Correct.</source>
        <translation>Das stimmt.</translation>
    </message>
    <message>
        <source>You may have assumed: %1</source>
        <translation>Vielleicht nahmen Sie an: %1</translation>
    </message>
    <message>
        <source>Student ID</source>
        <translation>Matrikelnummer</translation>
    </message>
    <message>
        <source>Enter your student ID first.</source>
        <translation>Geben Sie zuerst Ihre Matrikelnummer ein.</translation>
    </message>
    <message>
        <source>Copied. Paste the text into your course&apos;s submission form.</source>
        <translation>Kopiert. Fügen Sie den Text in das Abgabeformular Ihres Kurses ein.</translation>
    </message>
    <message>
        <source>Copy the selected text and paste it into your course&apos;s submission form.</source>
        <translation>Kopieren Sie den markierten Text in das Abgabeformular Ihres Kurses.</translation>
    </message>
    <message>
        <source>Unsaved answers are lost when you close this page.</source>
        <translation>Nicht gespeicherte Antworten gehen beim Schließen der Seite verloren.</translation>
    </message>
    <message>
        <source>Added. Now save or copy the combined answers.</source>
        <translation>Hinzugefügt. Speichern oder kopieren Sie jetzt alle Antworten.</translation>
    </message>
    <message>
        <source>%1 contains no answers.</source>
        <translation>%1 enthält keine Antworten.</translation>
    </message>
    <message>
        <source>You predicted %1; the actual time was %2.</source>
        <translation>Sie haben %1 vorhergesagt; es dauerte %2.</translation>
    </message>
    <message>
        <source>For homework, enter your student ID to get your own version of this lesson. In class, leave this field empty.</source>
        <translation>Bei Hausaufgaben bestimmt Ihre Matrikelnummer die Werte dieser Lektion. Lassen Sie das Feld im Unterricht leer.</translation>
    </message>
    <message>
        <source>To hand in several lessons together, add the answer files that you saved earlier.</source>
        <translation>Um mehrere Lektionen in einer Datei abzugeben, fügen Sie Ihre gespeicherten Antworten hinzu.</translation>
    </message>
    <message>
        <source>At x = %1 you predicted %2; the result is %3.</source>
        <translation>Bei x = %1 haben Sie %2 vorhergesagt; das Ergebnis ist %3.</translation>
    </message>
    <message>
        <source>your answer</source>
        <translation>Ihre Antwort</translation>
    </message>
    <message>
        <source>Your student ID changes the numbers of this question. Answer it again.</source>
        <translation>Ihre Matrikelnummer ändert die Werte dieser Frage. Beantworten Sie sie erneut.</translation>
    </message>
    <message>
        <source>The file contains:</source>
        <translation>Die Datei enthält:</translation>
    </message>
    <message>
        <source>Lesson</source>
        <translation>Lektion</translation>
    </message>
    <message>
        <source>Prediction</source>
        <translation>Vorhersage</translation>
    </message>
    <message>
        <source>Last question</source>
        <translation>Letzte Frage</translation>
    </message>
    <message>
        <source>not answered</source>
        <translation>nicht beantwortet</translation>
    </message>
    <message>
        <source>answer again</source>
        <translation>erneut beantworten</translation>
    </message>
    <message>
        <source>curve</source>
        <translation>Kurve</translation>
    </message>
    <message>
        <source>%1, for student ID %2</source>
        <translation>%1, für Matrikelnummer %2</translation>
    </message>
    <message>
        <source>%1 (correct)</source>
        <translation>%1 (richtig)</translation>
    </message>
    <message>
        <source>%1 (your answer)</source>
        <translation>%1 (Ihre Antwort)</translation>
    </message>
</context>
<context>
    <name>Library</name>
    <message>
        <source>finished</source>
        <translation>fertig</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>gestoppt</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>gescheitert</translation>
    </message>
    <message>
        <source>unfinished</source>
        <translation>unvollständig</translation>
    </message>
    <message>
        <source>damaged</source>
        <translation>beschädigt</translation>
    </message>
    <message>
        <source>1 server</source>
        <translation>1 Server</translation>
    </message>
    <message>
        <source>%1 servers</source>
        <translation>%1 Server</translation>
    </message>
    <message>
        <source>accuracy %1 %</source>
        <translation>Genauigkeit %1 %</translation>
    </message>
    <message>
        <source>today %1</source>
        <translation>heute %1</translation>
    </message>
    <message>
        <source>yesterday %1</source>
        <translation>gestern %1</translation>
    </message>
    <message>
        <source>started %1</source>
        <translation>begonnen %1</translation>
    </message>
    <message>
        <source>Reason: %1</source>
        <translation>Grund: %1</translation>
    </message>
    <message>
        <source>Tags: %1</source>
        <translation>Schlagwörter: %1</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1, %2</translation>
    </message>
    <message>
        <source>%1 machines</source>
        <translation>%1 Rechner</translation>
    </message>
    <message>
        <source>unfinished: Ringside was terminated</source>
        <translation>unvollständig: Ringside wurde beendet</translation>
    </message>
    <message>
        <source>recording</source>
        <translation>zeichnet auf</translation>
    </message>
    <message>
        <source>forked from %1 at step %2</source>
        <translation>abgezweigt von %1 bei Schritt %2</translation>
    </message>
    <message>
        <source>%1 per epoch</source>
        <translation>%1 pro Epoche</translation>
    </message>
    <message>
        <source>1 step</source>
        <translation>1 Schritt</translation>
    </message>
    <message>
        <source>%1 steps</source>
        <translation>%1 Schritte</translation>
    </message>
    <message>
        <source>changed during the run</source>
        <translation>geändert</translation>
    </message>
    <message>
        <source>Scaling: %1 to %2 workers</source>
        <translation>Skalierung: %1 bis %2 Worker</translation>
    </message>
    <message numerus="yes">
        <source>%n run(s)</source>
        <translation>
            <numerusform>%n Lauf</numerusform>
            <numerusform>%n Läufe</numerusform>
        </translation>
    </message>
    <message>
        <source>settings and times after the change at %1</source>
        <translation>Einstellungen und Zeiten nach der Änderung bei %1</translation>
    </message>
    <message>
        <source>Measurement: %1 to %2 workers</source>
        <translation>Messung: %1 bis %2 Worker</translation>
    </message>
</context>
<context>
    <name>LiveEpoch</name>
    <message>
        <source>Epoch %1</source>
        <translation>Epoche %1</translation>
    </message>
    <message>
        <source>epoch</source>
        <translation>Epoche</translation>
    </message>
    <message>
        <source>s per epoch</source>
        <translation>s/Epoche</translation>
    </message>
    <message>
        <source>Start a run to compare each epoch&apos;s time with the prediction.</source>
        <translation>Starten Sie einen Lauf, um jede Epochenzeit mit der Vorhersage zu vergleichen.</translation>
    </message>
    <message>
        <source>built-in</source>
        <translation>eingebaut</translation>
    </message>
    <message>
        <source>Epoch time (s)</source>
        <translation>Epochenzeit (s)</translation>
    </message>
    <message>
        <source>Epoch %1: %2 %3, across a change</source>
        <translation>Epoche %1: %2 %3, über eine Änderung hinweg</translation>
    </message>
    <message>
        <source>No prediction: a node or link has failed.</source>
        <translation>Keine Vorhersage: Ein Knoten oder Link ist ausgefallen.</translation>
    </message>
    <message>
        <source>No epoch is complete yet.</source>
        <translation>Noch ist keine Epoche vollständig.</translation>
    </message>
    <message>
        <source>model</source>
        <translation>Modell</translation>
    </message>
    <message>
        <source>Epoch by epoch</source>
        <translation>Verlauf der Epochen</translation>
    </message>
</context>
<context>
    <name>LogAxis</name>
    <message>
        <source>This chart has no numeric y axis.</source>
        <translation>Dieses Diagramm hat keine numerische y-Achse.</translation>
    </message>
    <message>
        <source>The y axis of this chart is always logarithmic.</source>
        <translation>Die y-Achse dieses Diagramms ist immer logarithmisch.</translation>
    </message>
    <message>
        <source>This chart has no value above zero.</source>
        <translation>Dieses Diagramm hat keinen Wert über null.</translation>
    </message>
    <message>
        <source>the y axis is logarithmic, so values of zero are not shown</source>
        <translation>die y-Achse ist logarithmisch, daher fehlen Werte von null</translation>
    </message>
    <message>
        <source>the y axis is logarithmic</source>
        <translation>die y-Achse ist logarithmisch</translation>
    </message>
</context>
<context>
    <name>MarkText</name>
    <message>
        <source>stragglers changed</source>
        <translation>Straggler geändert</translation>
    </message>
    <message>
        <source>bandwidth changed</source>
        <translation>Bandbreite geändert</translation>
    </message>
    <message>
        <source>latency changed</source>
        <translation>Latenz geändert</translation>
    </message>
    <message>
        <source>jitter changed</source>
        <translation>Jitter geändert</translation>
    </message>
    <message>
        <source>quorum changed</source>
        <translation>Quorum geändert</translation>
    </message>
    <message>
        <source>%1-%2</source>
        <comment>two nodes of a link</comment>
        <translation>%1-%2</translation>
    </message>
    <message>
        <source>%1 killed</source>
        <translation>%1 beendet</translation>
    </message>
    <message>
        <source>%1 frozen</source>
        <translation>%1 eingefroren</translation>
    </message>
    <message>
        <source>%1 resumed</source>
        <translation>%1 fortgesetzt</translation>
    </message>
    <message>
        <source>%1 restarted</source>
        <translation>%1 neu gestartet</translation>
    </message>
    <message>
        <source>%1 slow × %2</source>
        <translation>%1 langsam × %2</translation>
    </message>
    <message>
        <source>%1 message lost</source>
        <translation>%1 Nachricht verloren</translation>
    </message>
    <message>
        <source>paused</source>
        <translation>angehalten</translation>
    </message>
    <message>
        <source>changed at %1: %2</source>
        <translation>geändert bei %1: %2</translation>
    </message>
    <message numerus="yes">
        <source>%1, and %n more</source>
        <translation>
            <numerusform>%1 und %n weitere</numerusform>
            <numerusform>%1 und %n weitere</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 dead</source>
        <translation>%1 tot</translation>
    </message>
    <message>
        <source>packet loss changed</source>
        <translation>Paketverlust geändert</translation>
    </message>
    <message>
        <source>scenario changed</source>
        <translation>Szenario geändert</translation>
    </message>
    <message>
        <source>%1 speed changed</source>
        <translation>%1 Tempo geändert</translation>
    </message>
    <message>
        <source>%1 reconnected</source>
        <translation>%1 verbunden</translation>
    </message>
    <message>
        <source>%1 NaN gradient</source>
        <translation>%1 NaN-Gradient</translation>
    </message>
    <message>
        <source>%1 normal speed</source>
        <translation>%1 normales Tempo</translation>
    </message>
    <message>
        <source>%1 link cut</source>
        <translation>%1 getrennt</translation>
    </message>
</context>
<context>
    <name>MeasurePlan</name>
    <message>
        <source>Measure needs a trained MLP with a built-in architecture.</source>
        <translation>Die Messung braucht ein trainiertes MLP mit einer eingebauten Architektur.</translation>
    </message>
    <message>
        <source>Measure reproduces a stated bandwidth and compute time, but this setup uses this computer&apos;s own.</source>
        <translation>Die Messung bildet eine vorgegebene Bandbreite und Rechenzeit nach, aber diese Konfiguration nutzt die des Computers.</translation>
    </message>
    <message>
        <source>Measure does not reproduce planned faults or changes.</source>
        <translation>Die Messung bildet keine geplanten Störungen oder Änderungen nach.</translation>
    </message>
    <message>
        <source>Measure covers up to %1.</source>
        <translation>Die Messung umfasst bis zu %1.</translation>
    </message>
    <message>
        <source>Latency, jitter, loss or racks make over a tenth of the step, and Measure does not reproduce them.</source>
        <translation>Latenz, Jitter, Paketverlust oder Racks machen über ein Zehntel des Schritts aus, und die Messung bildet sie nicht nach.</translation>
    </message>
    <message>
        <source>The messages are so small that single packets make over a tenth of the step.</source>
        <translation>Die Nachrichten sind so klein, dass einzelne Pakete über ein Zehntel des Schritts ausmachen.</translation>
    </message>
    <message>
        <source>The measurement would take over %1.</source>
        <translation>Die Messung würde über %1 dauern.</translation>
    </message>
    <message>
        <source>%1 with %2 workers</source>
        <translation>%1 mit %2 Workern</translation>
    </message>
    <message>
        <source>Left out: %1.</source>
        <translation>Ausgelassen: %1.</translation>
    </message>
    <message>
        <source>The chart has no curve to measure.</source>
        <translation>Das Diagramm hat keine messbare Kurve.</translation>
    </message>
</context>
<context>
    <name>MemoryPurposeFigure</name>
    <message>
        <source>weights</source>
        <translation>Gewichte</translation>
    </message>
    <message>
        <source>gradients</source>
        <translation>Gradienten</translation>
    </message>
    <message>
        <source>optimizer state</source>
        <translation>Optimiererzustand</translation>
    </message>
    <message>
        <source>activations</source>
        <translation>Aktivierungen</translation>
    </message>
    <message>
        <source>Memory by purpose</source>
        <translation>Speicher nach Verwendung</translation>
    </message>
    <message>
        <source>Start a run to see each node&apos;s memory for weights, gradients, optimizer state and activations.</source>
        <translation>Starten Sie einen Lauf, um den Speicher jedes Knotens für Gewichte, Gradienten, Optimiererzustand und Aktivierungen zu sehen.</translation>
    </message>
    <message>
        <source>node</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>%1, without activations and temporary buffers</source>
        <translation>%1, ohne Aktivierungen und temporäre Puffer</translation>
    </message>
    <message>
        <source>%1, without temporary buffers</source>
        <translation>%1, ohne temporäre Puffer</translation>
    </message>
    <message>
        <source>largest worker of the run</source>
        <translation>größter Worker des Laufs</translation>
    </message>
    <message>
        <source>unsharded</source>
        <translation>ohne Sharding</translation>
    </message>
    <message>
        <source>Memory (%1)</source>
        <translation>Speicher (%1)</translation>
    </message>
    <message>
        <source>GPU memory</source>
        <translation>GPU-Speicher</translation>
    </message>
    <message>
        <source>%1, with fused kernels</source>
        <translation>%1, mit fusionierten Kerneln</translation>
    </message>
    <message>
        <source>each GPU</source>
        <translation>jede GPU</translation>
    </message>
    <message>
        <source>stage %1</source>
        <translation>Stufe %1</translation>
    </message>
    <message>
        <source>each bar is the largest worker of a run</source>
        <translation>jeder Balken ist der größte Worker eines Laufs</translation>
    </message>
    <message>
        <source>layout</source>
        <translation>Layout</translation>
    </message>
    <message>
        <source>Memory per GPU</source>
        <translation>Speicher pro GPU</translation>
    </message>
    <message>
        <source>%1, tight</source>
        <translation>%1, knapp</translation>
    </message>
</context>
<context>
    <name>Metric</name>
    <message>
        <source>Batch per replica</source>
        <translation>Batch pro Replikat</translation>
    </message>
    <message>
        <source>Best test accuracy</source>
        <translation>Beste Testgenauigkeit</translation>
    </message>
    <message>
        <source>Best test loss</source>
        <translation>Bester Test-Loss</translation>
    </message>
    <message>
        <source>Cluster time of the run</source>
        <translation>Clusterzeit des Laufs</translation>
    </message>
    <message>
        <source>Compute time per worker</source>
        <translation>Rechenzeit pro Worker</translation>
    </message>
    <message>
        <source>Epoch time</source>
        <translation>Epochenzeit</translation>
    </message>
    <message>
        <source>Epoch time by the corrected formula</source>
        <translation>Epochenzeit nach der korrigierten Formel</translation>
    </message>
    <message>
        <source>Epoch time by the published equation</source>
        <translation>Epochenzeit nach der publizierten Gleichung</translation>
    </message>
    <message>
        <source>Epoch time without the last batch</source>
        <translation>Epochenzeit ohne den letzten Batch</translation>
    </message>
    <message>
        <source>Epochs to an accuracy of %1</source>
        <translation>Epochen bis zur Genauigkeit %1</translation>
    </message>
    <message>
        <source>Exposed communication</source>
        <translation>Sichtbare Kommunikation</translation>
    </message>
    <message>
        <source>Exposed communication share</source>
        <translation>Anteil sichtbarer Kommunikation</translation>
    </message>
    <message>
        <source>Gradients dropped</source>
        <translation>Verworfene Gradienten</translation>
    </message>
    <message>
        <source>Largest delay of one gradient</source>
        <translation>Größte Verzögerung eines Gradienten</translation>
    </message>
    <message>
        <source>Largest drift / published bound</source>
        <translation>Größte Drift / publizierte Schranke</translation>
    </message>
    <message>
        <source>Largest drift / safe bound</source>
        <translation>Größte Drift / sichere Schranke</translation>
    </message>
    <message>
        <source>Longest late streak of a worker</source>
        <translation>Längste späte Serie eines Workers</translation>
    </message>
    <message>
        <source>MFU</source>
        <translation>MFU</translation>
    </message>
    <message>
        <source>Mean idle share</source>
        <translation>Mittlerer Leerlaufanteil</translation>
    </message>
    <message>
        <source>Mean quorum</source>
        <translation>Mittleres Quorum</translation>
    </message>
    <message>
        <source>Median idle share</source>
        <translation>Leerlaufanteil im Median</translation>
    </message>
    <message>
        <source>Memory per worker</source>
        <translation>Speicher pro Worker</translation>
    </message>
    <message>
        <source>Payload of the run</source>
        <translation>Nutzdaten des Laufs</translation>
    </message>
    <message>
        <source>Payload per step and worker</source>
        <translation>Nutzdaten pro Schritt und Worker</translation>
    </message>
    <message>
        <source>Payload per step, all nodes</source>
        <translation>Nutzdaten pro Schritt, alle Knoten</translation>
    </message>
    <message>
        <source>Payload per step, busiest sender</source>
        <translation>Nutzdaten pro Schritt, größter Sender</translation>
    </message>
    <message>
        <source>Peak activations, largest node</source>
        <translation>Maximale Aktivierungen, größter Knoten</translation>
    </message>
    <message>
        <source>Peak model state, largest node</source>
        <translation>Maximaler Modellzustand, größter Knoten</translation>
    </message>
    <message>
        <source>Processor load</source>
        <translation>Prozessorlast</translation>
    </message>
    <message>
        <source>Runs on a busy computer</source>
        <translation>Läufe auf ausgelastetem Rechner</translation>
    </message>
    <message>
        <source>Samples processed</source>
        <translation>Verarbeitete Samples</translation>
    </message>
    <message>
        <source>Scaling efficiency</source>
        <translation>Skalierungseffizienz</translation>
    </message>
    <message>
        <source>Server count</source>
        <translation>Anzahl der Server</translation>
    </message>
    <message>
        <source>Simulated epoch time</source>
        <translation>Simulierte Epochenzeit</translation>
    </message>
    <message>
        <source>Simulated speed-up</source>
        <translation>Simulierter Speed-up</translation>
    </message>
    <message>
        <source>Slowdown of shaped links</source>
        <translation>Verlangsamung der gedrosselten Verbindungen</translation>
    </message>
    <message>
        <source>Speed-up</source>
        <translation>Speed-up</translation>
    </message>
    <message>
        <source>Speed-up from more workers</source>
        <translation>Speed-up durch mehr Worker</translation>
    </message>
    <message>
        <source>Speed-up per sample</source>
        <translation>Speed-up pro Sample</translation>
    </message>
    <message>
        <source>Step time</source>
        <translation>Schrittzeit</translation>
    </message>
    <message>
        <source>Steps completed</source>
        <translation>Abgeschlossene Schritte</translation>
    </message>
    <message>
        <source>Steps per second</source>
        <translation>Schritte pro Sekunde</translation>
    </message>
    <message>
        <source>Steps to target</source>
        <translation>Schritte bis zum Ziel</translation>
    </message>
    <message>
        <source>Test accuracy</source>
        <translation>Testgenauigkeit</translation>
    </message>
    <message>
        <source>Test loss</source>
        <translation>Test-Loss</translation>
    </message>
    <message>
        <source>Throughput</source>
        <translation>Durchsatz</translation>
    </message>
    <message>
        <source>Time to an accuracy of %1</source>
        <translation>Zeit bis zur Genauigkeit %1</translation>
    </message>
    <message>
        <source>Time to target</source>
        <translation>Zeit bis zum Ziel</translation>
    </message>
    <message>
        <source>Token throughput</source>
        <translation>Token-Durchsatz</translation>
    </message>
    <message>
        <source>Training loss</source>
        <translation>Trainings-Loss</translation>
    </message>
    <message>
        <source>Wait share</source>
        <translation>Warteanteil</translation>
    </message>
    <message>
        <source>Wait share: barrier</source>
        <translation>Warteanteil: Barriere</translation>
    </message>
    <message>
        <source>Wait share: gradient computation</source>
        <translation>Warteanteil: Gradientenberechnung</translation>
    </message>
    <message>
        <source>Wait share: link</source>
        <translation>Warteanteil: Link</translation>
    </message>
    <message>
        <source>Wait share: pipeline bubble</source>
        <translation>Warteanteil: Pipeline-Blase</translation>
    </message>
    <message>
        <source>Wait share: server queue</source>
        <translation>Warteanteil: Server-Queue</translation>
    </message>
    <message>
        <source>Wait share: straggler</source>
        <translation>Warteanteil: Straggler</translation>
    </message>
    <message>
        <source>Wait share: unexplained</source>
        <translation>Warteanteil: unerklärt</translation>
    </message>
    <message>
        <source>Wait time per worker</source>
        <translation>Wartezeit pro Worker</translation>
    </message>
    <message>
        <source>Wait time: barrier</source>
        <translation>Wartezeit: Barriere</translation>
    </message>
    <message>
        <source>Wait time: gradient computation</source>
        <translation>Wartezeit: Gradientenberechnung</translation>
    </message>
    <message>
        <source>Wait time: link</source>
        <translation>Wartezeit: Link</translation>
    </message>
    <message>
        <source>Wait time: pipeline bubble</source>
        <translation>Wartezeit: Pipeline-Blase</translation>
    </message>
    <message>
        <source>Wait time: server queue</source>
        <translation>Wartezeit: Server-Queue</translation>
    </message>
    <message>
        <source>Wait time: straggler</source>
        <translation>Wartezeit: Straggler</translation>
    </message>
    <message>
        <source>Wait time: unexplained</source>
        <translation>Wartezeit: unerklärt</translation>
    </message>
    <message>
        <source>Wall time of the run</source>
        <translation>Echtzeit des Laufs</translation>
    </message>
    <message>
        <source>Worker count</source>
        <translation>Anzahl der Worker</translation>
    </message>
    <message>
        <source>ms</source>
        <translation>ms</translation>
    </message>
    <message>
        <source>rounds</source>
        <translation>Runden</translation>
    </message>
    <message>
        <source>samples</source>
        <translation>Samples</translation>
    </message>
    <message>
        <source>samples/s</source>
        <translation>Samples/s</translation>
    </message>
    <message>
        <source>tokens/s</source>
        <translation>Token/s</translation>
    </message>
    <message>
        <source>Compute share while active</source>
        <translation>Rechenanteil der aktiven Zeit</translation>
    </message>
    <message>
        <source>Predicted time without the last batch</source>
        <translation>Vorhergesagte Zeit ohne den letzten Batch</translation>
    </message>
    <message>
        <source>Time per step or round</source>
        <translation>Zeit pro Schritt oder Runde</translation>
    </message>
    <message>
        <source>Required quorum</source>
        <translation>Erforderliches Quorum</translation>
    </message>
    <message>
        <source>Training time</source>
        <translation>Trainingszeit</translation>
    </message>
</context>
<context>
    <name>ModelCurve</name>
    <message>
        <source>%1, %2: %3 per epoch, %4. %5</source>
        <translation>%1, %2: %3 pro Epoche, %4. %5</translation>
    </message>
    <message>
        <source>approximate</source>
        <translation>genähert</translation>
    </message>
    <message>
        <source>the prediction is simulated where no formula applies</source>
        <translation>die Vorhersage ist simuliert, wo keine Formel gilt</translation>
    </message>
</context>
<context>
    <name>ModelTest</name>
    <message>
        <source>With %1, %2 beat %3, against the prediction.</source>
        <translation>Entgegen der Vorhersage war %2 schneller als %3 (%1).</translation>
    </message>
    <message>
        <source>Worst: %1 with %2 took %3 % less time.</source>
        <translation>Größter Fehler: %1 (%2) brauchte %3 % weniger Zeit.</translation>
    </message>
    <message>
        <source>Worst: %1 with %2 took %3 % more time.</source>
        <translation>Größter Fehler: %1 (%2) brauchte %3 % mehr Zeit.</translation>
    </message>
    <message>
        <source>Real TCP, slowed down up to %1× and scaled back; nothing fitted.</source>
        <translation>Echtes TCP, bis zu %1× verlangsamt und zurückgerechnet; nichts angepasst.</translation>
    </message>
    <message>
        <source>Real TCP; nothing fitted.</source>
        <translation>Echtes TCP; nichts angepasst.</translation>
    </message>
    <message>
        <source>Model error at %1 points: median %2 %, worst %3 %</source>
        <translation>Modellfehler, %1 Punkte: Median %2 %, max. %3 %</translation>
    </message>
    <message>
        <source>Model error: median %1 %, worst %2 %</source>
        <translation>Modellfehler: Median %1 %, max. %2 %</translation>
    </message>
    <message>
        <source>The order held in %1 of %2 pairs whose predictions differ by over a tenth.</source>
        <translation>Die Rangfolge stimmt bei %1 von %2 Paaren, deren Vorhersagen sich um über ein Zehntel unterscheiden.</translation>
    </message>
    <message>
        <source>Recorded on another computer (%1).</source>
        <translation>Auf einem anderen Computer aufgezeichnet (%1).</translation>
    </message>
    <message>
        <source>Too few points to test the model</source>
        <translation>Zu wenige Punkte, um das Modell zu prüfen</translation>
    </message>
    <message>
        <source>%1. The predicted order held</source>
        <translation>%1. Die Rangfolge stimmt</translation>
    </message>
    <message>
        <source>%1. The predicted order failed</source>
        <translation>%1. Die Rangfolge stimmt nicht</translation>
    </message>
    <message>
        <source>No two of these points should differ by over a tenth, so no order was tested.</source>
        <translation>Keine zwei dieser Punkte sollten sich um über ein Zehntel unterscheiden, daher wurde keine Rangfolge geprüft.</translation>
    </message>
    <message>
        <source>Real TCP, slowed down %1× and scaled back. The time includes start-up, and transfers count as waiting.</source>
        <translation>Echtes TCP, %1× verlangsamt und zurückgerechnet. Die Zeit enthält den Anlauf, und Übertragungen zählen als Warten.</translation>
    </message>
    <message>
        <source>%1 with %2</source>
        <translation>%1 (%2)</translation>
    </message>
    <message>
        <source>Left out, because %1: %2.</source>
        <translation>Ausgelassen, weil %1: %2.</translation>
    </message>
    <message>
        <source>%1 points</source>
        <translation>%1 Punkte</translation>
    </message>
    <message>
        <source>This time does not test the model, because %1.</source>
        <translation>Diese Zeit prüft das Modell nicht, weil %1.</translation>
    </message>
    <message>
        <source>the run was suspended</source>
        <translation>der Lauf angehalten wurde</translation>
    </message>
    <message>
        <source>gradients took longer than stated</source>
        <translation>Gradienten länger dauerten als angegeben</translation>
    </message>
    <message>
        <source>a node did not respond for %1 s</source>
        <translation>ein Knoten %1 s lang nicht antwortete</translation>
    </message>
    <message>
        <source>The first run&apos;s time is unreliable, because %1.</source>
        <translation>Die Zeit des ersten Laufs ist unzuverlässig, weil %1.</translation>
    </message>
    <message>
        <source>processes woke up late</source>
        <translation>Prozesse zu spät aufwachten</translation>
    </message>
</context>
<context>
    <name>Options</name>
    <message>
        <source>&quot;%1&quot; is not a number of seconds.</source>
        <translation>„%1“ ist keine Anzahl von Sekunden.</translation>
    </message>
    <message>
        <source>Start with this built-in scenario.</source>
        <translation>Mit diesem mitgelieferten Szenario beginnen.</translation>
    </message>
    <message>
        <source>Only one file can be opened.</source>
        <translation>Es kann nur eine Datei geöffnet werden.</translation>
    </message>
    <message>
        <source>Invalid size &quot;%1&quot;. Use WIDTHxHEIGHT, from 640x400 to 8192x8192.</source>
        <translation>Ungültige Größe „%1“. Erwartet wird BREITExHÖHE, von 640x400 bis 8192x8192.</translation>
    </message>
    <message>
        <source>Unknown theme &quot;%1&quot;. Use light, dark or system.</source>
        <translation>Unbekanntes Farbschema „%1“. Verwenden Sie light, dark oder system.</translation>
    </message>
    <message>
        <source>Run and visualize distributed training.</source>
        <translation>Verteiltes Training ausführen und visualisieren.</translation>
    </message>
    <message>
        <source>Start the run immediately.</source>
        <translation>Den Lauf sofort starten.</translation>
    </message>
    <message>
        <source>Exit after the given number of seconds.</source>
        <translation>Nach der angegebenen Anzahl Sekunden beenden.</translation>
    </message>
    <message>
        <source>Save a screenshot after the given number of seconds. Can be repeated.</source>
        <translation>Nach der angegebenen Anzahl Sekunden ein Bildschirmfoto speichern. Mehrfach möglich.</translation>
    </message>
    <message>
        <source>Window size in pixels.</source>
        <translation>Fenstergröße in Pixeln.</translation>
    </message>
    <message>
        <source>Colour theme: light, dark or system.</source>
        <translation>Farbschema: light, dark oder system.</translation>
    </message>
    <message>
        <source>GUI language: %1.</source>
        <translation>Sprache der Oberfläche: %1.</translation>
    </message>
    <message>
        <source>Start in presentation mode: full screen with a larger font.</source>
        <translation>Im Präsentationsmodus starten: Vollbild mit größerer Schrift.</translation>
    </message>
    <message>
        <source>On exit, print how long the GUI event loop was blocked.</source>
        <translation>Beim Beenden ausgeben, wie lange die Ereignisschleife blockiert war.</translation>
    </message>
    <message>
        <source>Unknown language &quot;%1&quot;. Available: %2.</source>
        <translation>Unbekannte Sprache „%1“. Verfügbar: %2.</translation>
    </message>
    <message>
        <source>Run file (.ringside), scenario (.json), shared web page (.html), Python file (.py), table (.csv), config.json of a transformer, allreduce benchmark or folder of profiler traces to open.</source>
        <translation>Zu öffnende Laufdatei (.ringside), Szenario (.json), geteilte Webseite (.html), Python-Datei (.py), Tabelle (.csv), config.json eines Transformers, Allreduce-Benchmark oder Ordner mit Profiler-Traces.</translation>
    </message>
</context>
<context>
    <name>PageText</name>
    <message>
        <source>all %1</source>
        <translation>alle %1</translation>
    </message>
    <message>
        <source>%1 at %2</source>
        <translation>%1 bei %2</translation>
    </message>
    <message>
        <source>Recorded</source>
        <translation>Aufgezeichnet</translation>
    </message>
    <message>
        <source>Seed</source>
        <translation>Seed</translation>
    </message>
    <message>
        <source>Notes</source>
        <translation>Notizen</translation>
    </message>
    <message>
        <source>Epochs</source>
        <translation>Epochen</translation>
    </message>
    <message>
        <source>epoch</source>
        <translation>Epoche</translation>
    </message>
    <message>
        <source>seconds</source>
        <translation>Sekunden</translation>
    </message>
    <message>
        <source>training loss</source>
        <translation>Trainings-Loss</translation>
    </message>
    <message>
        <source>test loss</source>
        <translation>Test-Loss</translation>
    </message>
    <message>
        <source>test accuracy</source>
        <translation>Testgenauigkeit</translation>
    </message>
    <message>
        <source>node</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>compute</source>
        <translation>Rechnen</translation>
    </message>
    <message>
        <source>send</source>
        <translation>Senden</translation>
    </message>
    <message>
        <source>wait</source>
        <translation>Warten</translation>
    </message>
    <message>
        <source>Space</source>
        <translation>Leertaste</translation>
    </message>
    <message>
        <source>Play or pause</source>
        <translation>Abspielen oder anhalten</translation>
    </message>
    <message>
        <source>Shift + ← →</source>
        <translation>Umschalt + ← →</translation>
    </message>
    <message>
        <source>Ctrl + ← →</source>
        <translation>Strg + ← →</translation>
    </message>
    <message>
        <source>Home, End</source>
        <translation>Pos1, Ende</translation>
    </message>
    <message>
        <source>Speed</source>
        <translation>Tempo</translation>
    </message>
    <message>
        <source>en</source>
        <translation>de</translation>
    </message>
    <message>
        <source>Playback</source>
        <translation>Wiedergabe</translation>
    </message>
    <message>
        <source>Timeline</source>
        <translation>Zeitachse</translation>
    </message>
    <message>
        <source>Charts</source>
        <translation>Diagramme</translation>
    </message>
    <message>
        <source>Contributions</source>
        <translation>Beiträge</translation>
    </message>
    <message>
        <source>Test accuracy</source>
        <translation>Testgenauigkeit</translation>
    </message>
    <message>
        <source>Test loss</source>
        <translation>Test-Loss</translation>
    </message>
    <message>
        <source>About this run</source>
        <translation>Über diesen Lauf</translation>
    </message>
    <message>
        <source>Open this run&apos;s scenario in Ringside</source>
        <translation>Das Szenario dieses Laufs in Ringside öffnen</translation>
    </message>
    <message>
        <source>Save the scenario</source>
        <translation>Szenario speichern</translation>
    </message>
    <message>
        <source>Copy a link to this moment</source>
        <translation>Link zu dieser Stelle kopieren</translation>
    </message>
    <message>
        <source>of %1, at %2</source>
        <translation>von %1, bei %2</translation>
    </message>
    <message>
        <source>1 s on screen = %1</source>
        <translation>1 s hier = %1</translation>
    </message>
    <message>
        <source>epoch %1</source>
        <translation>Epoche %1</translation>
    </message>
    <message>
        <source>finished after %1</source>
        <translation>fertig nach %1</translation>
    </message>
    <message>
        <source>Play</source>
        <translation>Abspielen</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>Anhalten</translation>
    </message>
    <message>
        <source>The link between %1 and %2 is cut.</source>
        <translation>Der Link zwischen %1 und %2 ist getrennt.</translation>
    </message>
    <message>
        <source>Link copied.</source>
        <translation>Link kopiert.</translation>
    </message>
    <message>
        <source> and </source>
        <translation> und </translation>
    </message>
    <message>
        <source>%1 with Ringside %2 on %3 cores</source>
        <translation>%1 mit Ringside %2 auf %3 Kernen</translation>
    </message>
    <message>
        <source>Timing</source>
        <translation>Zeitbasis</translation>
    </message>
    <message>
        <source>Steps included</source>
        <translation>Enthaltene Schritte</translation>
    </message>
    <message>
        <source>Changes during the run</source>
        <translation>Änderungen im Lauf</translation>
    </message>
    <message>
        <source>Time per node (s)</source>
        <translation>Zeit pro Knoten (s)</translation>
    </message>
    <message>
        <source>sent (MB)</source>
        <translation>gesendet (MB)</translation>
    </message>
    <message>
        <source>Previous or next step</source>
        <translation>Voriger oder nächster Schritt</translation>
    </message>
    <message>
        <source>Previous or next epoch</source>
        <translation>Vorige oder nächste Epoche</translation>
    </message>
    <message>
        <source>Go to the start or end of the run</source>
        <translation>Zum Anfang oder Ende des Laufs</translation>
    </message>
    <message>
        <source>Repeat the current step</source>
        <translation>Aktuellen Schritt wiederholen</translation>
    </message>
    <message>
        <source>Go to the next bookmark</source>
        <translation>Zum nächsten Lesezeichen</translation>
    </message>
    <message>
        <source>Made with Ringside %1, free software under the GNU General Public License, version 3 or later. The player&apos;s source code is included in this file and is also available under the MIT licence. The recorded data belongs to its author. This page makes no network requests.</source>
        <translation>Erstellt mit Ringside %1, freier Software unter der GNU General Public License, Version 3 oder neuer. Der Quelltext des Players ist in dieser Datei enthalten und steht auch unter der MIT-Lizenz. Die aufgezeichneten Daten gehören ihren Urhebern. Diese Seite greift nicht auf das Netzwerk zu.</translation>
    </message>
    <message>
        <source>Animation</source>
        <translation>Animation</translation>
    </message>
    <message>
        <source>Steps</source>
        <translation>Schritte</translation>
    </message>
    <message>
        <source>Bookmarks</source>
        <translation>Lesezeichen</translation>
    </message>
    <message>
        <source>Results per epoch and worker</source>
        <translation>Ergebnisse pro Epoche und Worker</translation>
    </message>
    <message>
        <source>Keyboard shortcuts</source>
        <translation>Tastenkürzel</translation>
    </message>
    <message>
        <source>Drag this file onto the Ringside window, or use ringside-cli run FILE.html. The scenario as JSON:</source>
        <translation>Ziehen Sie diese Datei auf das Ringside-Fenster oder verwenden Sie ringside-cli run DATEI.html. Das Szenario als JSON:</translation>
    </message>
    <message>
        <source>Step %1</source>
        <translation>Schritt %1</translation>
    </message>
    <message>
        <source>cluster time, steps %1 to %2</source>
        <translation>Clusterzeit, Schritte %1 bis %2</translation>
    </message>
    <message>
        <source>Dark theme</source>
        <translation>Dunkle Farben</translation>
    </message>
    <message>
        <source>Light theme</source>
        <translation>Helle Farben</translation>
    </message>
    <message>
        <source>Previous step</source>
        <translation>Voriger Schritt</translation>
    </message>
    <message>
        <source>Next step</source>
        <translation>Nächster Schritt</translation>
    </message>
    <message>
        <source>Repeat this step</source>
        <translation>Diesen Schritt wiederholen</translation>
    </message>
    <message>
        <source>%1 in transit from %2 to %3.</source>
        <translation>%1 unterwegs von %2 an %3.</translation>
    </message>
    <message>
        <source>The animation requires a newer browser. The description and results are below.</source>
        <translation>Die Animation erfordert einen neueren Browser. Beschreibung und Ergebnisse stehen unten.</translation>
    </message>
    <message>
        <source>%1 with Ringside %2 (number of machines: %3, total cores: %4)</source>
        <translation>%1 mit Ringside %2 (Anzahl Rechner: %3, Kerne insgesamt: %4)</translation>
    </message>
    <message>
        <source>simulated: a simulator computed the times; no worker processes were started</source>
        <translation>simuliert: Die Zeiten stammen aus einer Simulation in virtueller Zeit, ohne Worker-Prozesse</translation>
    </message>
    <message>
        <source>emulated: real processes trained and exchanged messages; times show how long the emulated cluster would take</source>
        <translation>emuliert: Echte Prozesse haben trainiert und Nachrichten ausgetauscht; die Zeiten sind die des emulierten Clusters</translation>
    </message>
    <message>
        <source>measured: real processes trained and exchanged messages; times are wall-clock measurements</source>
        <translation>gemessen: Echte Prozesse haben trainiert und Nachrichten ausgetauscht; die Zeiten sind in Echtzeit gemessen</translation>
    </message>
    <message>
        <source>%1 of %2. The animation includes the first, last and slowest steps, the steps around faults, and evenly spaced steps in between. Charts and tables cover the whole run</source>
        <translation>%1 von %2: die ersten, letzten und langsamsten Schritte, Schritte rund um Störungen und Schritte in regelmäßigen Abständen. Diagramme und Tabellen umfassen den ganzen Lauf</translation>
    </message>
    <message>
        <source>Scripts are disabled in this preview, so the animation repeats a single step. To play the whole run, open the file in a browser. On an iPhone or iPad, the file must be served from a website.</source>
        <translation>In dieser Vorschau sind Skripte deaktiviert, daher wiederholt die Animation einen Schritt. Öffnen Sie die Datei im Browser, um den ganzen Lauf abzuspielen (auf iPhone und iPad über eine Webseite statt über „Dateien“).</translation>
    </message>
    <message>
        <source>Memory over time</source>
        <translation>Speicherverlauf</translation>
    </message>
    <message>
        <source>simulated from the script&apos;s recorded calls and operation counts, at %1</source>
        <translation>simuliert aus den aufgezeichneten Aufrufen und Operationszahlen des Skripts, bei %1</translation>
    </message>
    <message>
        <source>cluster time, step %1</source>
        <translation>Clusterzeit, Schritt %1</translation>
    </message>
    <message>
        <source>← → PgUp PgDown</source>
        <translation>← → Bild↑ Bild↓</translation>
    </message>
    <message>
        <source>Previous or next hop</source>
        <translation>Voriger oder nächster Hop</translation>
    </message>
    <message>
        <source>Previous hop</source>
        <translation>Voriger Hop</translation>
    </message>
    <message>
        <source>Next hop</source>
        <translation>Nächster Hop</translation>
    </message>
    <message>
        <source>Memory</source>
        <translation>Speicher</translation>
    </message>
    <message>
        <source>Previous or next row of the timeline</source>
        <translation>Vorige oder nächste Zeile der Zeitachse</translation>
    </message>
    <message>
        <source>Click the player or move to it with Tab to use these keys. A presentation remote works without that.</source>
        <translation>Diese Tasten wirken, wenn der Player per Klick oder Tab den Fokus hat. Eine Präsentationsfernbedienung funktioniert auch ohne Fokus.</translation>
    </message>
    <message>
        <source>On average, a worker computes for %1, sends for %2 and waits for %3.</source>
        <translation>Im Mittel rechnet ein Worker %1, sendet %2 und wartet %3.</translation>
    </message>
    <message>
        <source>%1 computes for %2, sends for %3 and waits for %4.</source>
        <translation>%1 rechnet %2, sendet %3 und wartet %4.</translation>
    </message>
    <message>
        <source>%1 waits longest: %2.</source>
        <translation>%1 wartet am längsten: %2.</translation>
    </message>
    <message>
        <source>%1 is a straggler.</source>
        <translation>%1 ist ein Straggler.</translation>
    </message>
    <message>
        <source>From %1 at %2 to %3 at %4.</source>
        <translation>Von %1 nach %2 auf %3 nach %4.</translation>
    </message>
    <message>
        <source>Steps %1 to %2: %3 fresh, %4 stale, %5 skipped.</source>
        <translation>Schritte %1 bis %2: %3 frisch, %4 veraltet, %5 ausgelassen.</translation>
    </message>
    <message>
        <source>The up and down arrow keys read the rows. The left and right arrow keys move by one hop.</source>
        <translation>Pfeil auf und Pfeil ab lesen die Zeilen vor. Pfeil links und Pfeil rechts gehen zum vorigen oder nächsten Hop.</translation>
    </message>
    <message>
        <source>link busy</source>
        <translation>Link belegt</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>Ergebnis</translation>
    </message>
    <message>
        <source>Accuracy</source>
        <translation>Genauigkeit</translation>
    </message>
    <message>
        <source>Cluster time (s)</source>
        <translation>Clusterzeit (s)</translation>
    </message>
    <message>
        <source>Waiting and contributions per worker</source>
        <translation>Wartezeit und Beiträge pro Worker</translation>
    </message>
    <message>
        <source>Workers</source>
        <translation>Worker</translation>
    </message>
    <message>
        <source>One step</source>
        <translation>Ein Schritt</translation>
    </message>
    <message>
        <source>Epochs finished after %1: %2.</source>
        <translation>Abgeschlossene Epochen nach %1: %2.</translation>
    </message>
    <message>
        <source>Schedule</source>
        <translation>Ablaufplan</translation>
    </message>
</context>
<context>
    <name>PanelFigures</name>
    <message>
        <source>These steps are not available.</source>
        <translation>Diese Schritte sind nicht verfügbar.</translation>
    </message>
    <message>
        <source>Contributions</source>
        <translation>Beiträge</translation>
    </message>
    <message>
        <source>This chart needs an eager-SGD run.</source>
        <translation>Dieses Diagramm braucht einen Eager-SGD-Lauf.</translation>
    </message>
    <message>
        <source>the bars count the workers that were ready</source>
        <translation>die Balken zählen die Worker, die bereit waren</translation>
    </message>
    <message>
        <source>rounds %L1 to %L2</source>
        <translation>Runden %L1 bis %L2</translation>
    </message>
    <message>
        <source>straggler</source>
        <translation>Straggler</translation>
    </message>
    <message>
        <source>message</source>
        <translation>Nachricht</translation>
    </message>
    <message>
        <source>heights: shares of the time</source>
        <translation>Höhen: Anteile an der Zeit</translation>
    </message>
    <message>
        <source>brackets: forward, backward</source>
        <translation>Klammern: vorwärts, rückwärts</translation>
    </message>
    <message>
        <source>Timelines</source>
        <translation>Zeitleisten</translation>
    </message>
    <message>
        <source>during %1 of the first run</source>
        <translation>%1 des ersten Laufs</translation>
    </message>
</context>
<context>
    <name>PlaygroundText</name>
    <message>
        <source>The browser ran out of memory. Use fewer workers or epochs, or the desktop program.</source>
        <translation>Dem Browser fehlt Speicher. Wählen Sie weniger Worker oder Epochen, oder nutzen Sie das Desktop-Programm.</translation>
    </message>
    <message>
        <source>Preset</source>
        <translation>Vorlage</translation>
    </message>
    <message>
        <source>Network</source>
        <translation>Netz</translation>
    </message>
    <message>
        <source>There is no lesson named %1.</source>
        <translation>Es gibt keine Lektion namens %1.</translation>
    </message>
    <message>
        <source>Playground</source>
        <translation>Playground</translation>
    </message>
    <message>
        <source>Lessons</source>
        <translation>Lektionen</translation>
    </message>
    <message>
        <source>Language</source>
        <translation>Sprache</translation>
    </message>
    <message>
        <source>Scenario</source>
        <translation>Szenario</translation>
    </message>
    <message>
        <source>Train</source>
        <translation>Trainieren</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Training …</source>
        <translation>Training …</translation>
    </message>
    <message>
        <source>Compare</source>
        <translation>Vergleichen</translation>
    </message>
    <message>
        <source>Files and more</source>
        <translation>Dateien und mehr</translation>
    </message>
    <message>
        <source>Open a scenario file</source>
        <translation>Szenariodatei öffnen</translation>
    </message>
    <message>
        <source>Copy the link</source>
        <translation>Link kopieren</translation>
    </message>
    <message>
        <source>Set any field, such as training.epochs=5</source>
        <translation>Beliebiges Feld setzen, etwa training.epochs=5</translation>
    </message>
    <message>
        <source>Set</source>
        <translation>Setzen</translation>
    </message>
    <message>
        <source>Animation as SVG</source>
        <translation>Animation als SVG</translation>
    </message>
    <message>
        <source>Timeline as SVG</source>
        <translation>Zeitleiste als SVG</translation>
    </message>
    <message>
        <source>Save as SVG</source>
        <translation>Als SVG speichern</translation>
    </message>
    <message>
        <source>Epochs as CSV</source>
        <translation>Epochen als CSV</translation>
    </message>
    <message>
        <source>Nodes as CSV</source>
        <translation>Knoten als CSV</translation>
    </message>
    <message>
        <source>%1 was not opened.</source>
        <translation>%1 wurde nicht geöffnet.</translation>
    </message>
    <message>
        <source>The scenario in this link cannot be shown.</source>
        <translation>Das Szenario in diesem Link kann nicht angezeigt werden.</translation>
    </message>
    <message>
        <source>The scenario is unchanged.</source>
        <translation>Das Szenario bleibt unverändert.</translation>
    </message>
    <message>
        <source>Simulating the lesson&apos;s runs …</source>
        <translation>Die Läufe der Lektion werden simuliert …</translation>
    </message>
    <message>
        <source>Simulating …</source>
        <translation>Simulation läuft …</translation>
    </message>
    <message>
        <source>Change this run in the playground</source>
        <translation>Diesen Lauf im Playground ändern</translation>
    </message>
    <message>
        <source>Delete my answers</source>
        <translation>Meine Antworten löschen</translation>
    </message>
    <message>
        <source>Delete the answers to all lessons from this browser?</source>
        <translation>Die Antworten zu allen Lektionen aus diesem Browser löschen?</translation>
    </message>
    <message>
        <source>The simulation stopped unexpectedly. Try a smaller scenario.</source>
        <translation>Die Simulation wurde unerwartet beendet. Versuchen Sie ein kleineres Szenario.</translation>
    </message>
    <message>
        <source>Ringside %1 is free software under the GNU General Public License, version 3 or later. This page runs its engine in your browser and makes no network requests. The images are from Fashion-MNIST (Zalando SE, MIT licence).</source>
        <translation>Ringside %1 ist freie Software unter der GNU General Public License, Version 3 oder neuer. Diese Seite führt die Engine in Ihrem Browser aus und greift nicht auf das Netz zu. Die Bilder stammen aus Fashion-MNIST (Zalando SE, MIT-Lizenz).</translation>
    </message>
    <message>
        <source>Licences</source>
        <translation>Lizenzen</translation>
    </message>
    <message>
        <source>This run has %1 steps, but the playground can record only %2. Use fewer epochs or workers, or the desktop program.</source>
        <translation>Dieser Lauf hat %1 Schritte, der Playground kann aber nur %2 aufzeichnen. Wählen Sie weniger Epochen oder Worker, oder nutzen Sie das Desktop-Programm.</translation>
    </message>
    <message>
        <source>The run ended early: %1.</source>
        <translation>Der Lauf endete vorzeitig: %1.</translation>
    </message>
    <message>
        <source>Test accuracy: %1.</source>
        <translation>Testgenauigkeit: %1.</translation>
    </message>
    <message>
        <source>Trained with real gradients; the times are simulated.</source>
        <translation>Mit echten Gradienten trainiert; die Zeiten sind simuliert.</translation>
    </message>
    <message>
        <source>Times of the first %1 of %2 steps.</source>
        <translation>Zeiten der ersten %1 von %2 Schritten.</translation>
    </message>
    <message>
        <source>Times of all %1 steps.</source>
        <translation>Zeiten aller %1 Schritte.</translation>
    </message>
    <message>
        <source>A timing study is not trained.</source>
        <translation>Eine Zeitstudie wird nicht trainiert.</translation>
    </message>
    <message>
        <source>Press Train to see the accuracy.</source>
        <translation>„Trainieren“ zeigt die Genauigkeit.</translation>
    </message>
    <message>
        <source>The desktop program can run this scenario.</source>
        <translation>Das Desktop-Programm kann dieses Szenario ausführen.</translation>
    </message>
    <message>
        <source>The playground has only fashion-mini, spiral and hyperplane.</source>
        <translation>Der Playground enthält nur fashion-mini, spiral und hyperplane.</translation>
    </message>
    <message>
        <source>The playground simulates times and cannot measure them.</source>
        <translation>Der Playground simuliert Zeiten und kann sie nicht messen.</translation>
    </message>
    <message>
        <source>The playground shows at most %1 workers.</source>
        <translation>Der Playground zeigt höchstens %1 Worker.</translation>
    </message>
    <message>
        <source>A step has too many segments for the playground.</source>
        <translation>Ein Schritt hat zu viele Segmente für den Playground.</translation>
    </message>
    <message>
        <source>Edit:</source>
        <translation>Ändern:</translation>
    </message>
    <message>
        <source>An epoch processes only %1 of the samples.</source>
        <translation>Eine Epoche verarbeitet nur %1 der Samples.</translation>
    </message>
    <message>
        <source>%1 is too large for a scenario file (limit: 1 MiB).</source>
        <translation>%1 ist zu groß für eine Szenariodatei (Grenze: 1 MiB).</translation>
    </message>
    <message>
        <source>Times of the first %1 steps.</source>
        <translation>Zeiten der ersten %1 Schritte.</translation>
    </message>
    <message>
        <source>A step has %1 messages, but the playground shows at most %2. Try fewer workers.</source>
        <translation>Ein Schritt hat %1 Nachrichten, aber der Playground zeigt höchstens %2. Versuchen Sie es mit weniger Workern.</translation>
    </message>
    <message>
        <source>Schedule as SVG</source>
        <translation>Schedule als SVG</translation>
    </message>
    <message>
        <source>Only pipeline and tensor parallelism have a schedule.</source>
        <translation>Nur Pipeline- und Tensor-Parallelität haben einen Schedule.</translation>
    </message>
    <message>
        <source>The run ended before its first step: %1</source>
        <translation>Der Lauf endete vor dem ersten Schritt: %1</translation>
    </message>
    <message>
        <source>GPU</source>
        <translation>GPU</translation>
    </message>
    <message>
        <source>%1 has no effect. %2</source>
        <translation>%1 hat keine Wirkung. %2</translation>
    </message>
    <message>
        <source>Questions and presets</source>
        <translation>Fragen und Vorlagen</translation>
    </message>
    <message>
        <source>Questions</source>
        <translation>Fragen</translation>
    </message>
    <message>
        <source>no compression</source>
        <translation>keine Kompression</translation>
    </message>
    <message>
        <source>top-k compression</source>
        <translation>Top-k-Kompression</translation>
    </message>
    <message>
        <source>8-bit compression</source>
        <translation>8-Bit-Kompression</translation>
    </message>
    <message>
        <source>1-bit compression</source>
        <translation>1-Bit-Kompression</translation>
    </message>
    <message>
        <source>%1 tokens</source>
        <translation>%1 Tokens</translation>
    </message>
    <message>
        <source>See how several computers train one neural network, and who waits.</source>
        <translation>Sehen Sie, wie mehrere Rechner ein neuronales Netz trainieren und wer dabei wartet.</translation>
    </message>
    <message>
        <source>Try it: tap a worker to slow it down.</source>
        <translation>Tippen Sie auf einen Worker, um ihn zu bremsen.</translation>
    </message>
    <message>
        <source>Why?</source>
        <translation>Warum?</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>Details</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
    <message>
        <source>Tried</source>
        <translation>Versuche</translation>
    </message>
    <message>
        <source>Compare two</source>
        <translation>Vergleich</translation>
    </message>
    <message>
        <source>What if</source>
        <translation>Was wäre, wenn</translation>
    </message>
    <message>
        <source>This page is a local file. To share a scenario, save it.</source>
        <translation>Diese Seite ist eine lokale Datei. Speichern Sie ein Szenario, um es weiterzugeben.</translation>
    </message>
    <message>
        <source>Model</source>
        <translation>Modell</translation>
    </message>
    <message>
        <source>Training</source>
        <translation>Training</translation>
    </message>
    <message>
        <source>Compare what they learn</source>
        <translation>Das Gelernte vergleichen</translation>
    </message>
    <message>
        <source>mean, %1 of 5 seeds</source>
        <translation>Mittel, %1 von 5 Seeds</translation>
    </message>
    <message>
        <source>%1 (provisional)</source>
        <translation>%1 (vorläufig)</translation>
    </message>
    <message>
        <source>Baseline</source>
        <translation>Vergleichsbasis</translation>
    </message>
    <message>
        <source>Test loss by time (s)</source>
        <translation>Testverlust über der Zeit (s)</translation>
    </message>
    <message>
        <source>Test accuracy (%) by time (s)</source>
        <translation>Testgenauigkeit (%) über der Zeit (s)</translation>
    </message>
    <message>
        <source>%1, MFU %2, tie</source>
        <translation>%1, MFU %2, gleichauf</translation>
    </message>
    <message>
        <source>%1, MFU %2</source>
        <translation>%1, MFU %2</translation>
    </message>
    <message>
        <source>GPU: %1</source>
        <translation>GPU: %1</translation>
    </message>
    <message>
        <source>Layouts are data × pipeline × tensor.</source>
        <translation>Layouts sind Daten × Pipeline × Tensor.</translation>
    </message>
    <message>
        <source>Open in the playground</source>
        <translation>Im Playground öffnen</translation>
    </message>
    <message>
        <source>Squares: real TCP links. %1 %2.</source>
        <translation>Quadrate: echte TCP-Verbindungen. %1 %2.</translation>
    </message>
    <message>
        <source>Show recorded points</source>
        <translation>Aufgezeichnete Punkte zeigen</translation>
    </message>
    <message>
        <source>Save your answers after each lesson. This browser keeps them, but may delete them after a week. The file that you save contains all lessons.</source>
        <translation>Speichern Sie Ihre Antworten nach jeder Lektion. Dieser Browser behält sie, kann sie aber nach einer Woche löschen. Die gespeicherte Datei enthält alle Lektionen.</translation>
    </message>
    <message>
        <source>Play the baseline, A, beside this scenario, B</source>
        <translation>Die Vergleichsbasis A neben diesem Szenario B abspielen</translation>
    </message>
    <message>
        <source>Setup and baseline</source>
        <translation>Setup und Vergleichsbasis</translation>
    </message>
    <message>
        <source>Fixed global batch</source>
        <translation>Fester globaler Batch</translation>
    </message>
    <message>
        <source>batch grows with the workers</source>
        <translation>Batch wächst mit den Workern</translation>
    </message>
    <message>
        <source>fixed global batch of %1</source>
        <translation>fester globaler Batch von %1</translation>
    </message>
    <message>
        <source>Enter a value such as %1.</source>
        <translation>Geben Sie einen Wert wie %1 ein.</translation>
    </message>
    <message>
        <source>%1, typed value</source>
        <translation>%1, eingegebener Wert</translation>
    </message>
    <message>
        <source>Panel as SVG</source>
        <translation>Übersicht als SVG</translation>
    </message>
    <message>
        <source>Scaling</source>
        <translation>Worker</translation>
    </message>
    <message>
        <source>The global batch is %1, not the fixed %2, which these workers cannot share evenly.</source>
        <translation>Der globale Batch ist %1 statt der festen %2, die sich auf diese Worker nicht gleichmäßig verteilen lassen.</translation>
    </message>
    <message>
        <source>This is the mean over the whole run, with its faults and changes.</source>
        <translation>Das ist der Mittelwert über den ganzen Lauf, mit seinen Störungen und Änderungen.</translation>
    </message>
</context>
<context>
    <name>PredictionBox</name>
    <message>
        <source>The prediction is for the full data set. A run skips the incomplete last batch (%1 of the samples).</source>
        <translation>Die Vorhersage gilt für alle Daten; ein Lauf verwirft %1 der Samples (unvollständiger letzter Batch).</translation>
    </message>
    <message>
        <source>The prediction appears after the first run has measured the time per batch.</source>
        <translation>Verfügbar nach dem ersten Lauf, der die Rechenzeit pro Batch misst.</translation>
    </message>
    <message>
        <source>The prediction appears in a few seconds, once this computer has been calibrated.</source>
        <translation>Die Vorhersage erscheint in wenigen Sekunden, sobald dieser Rechner kalibriert ist.</translation>
    </message>
</context>
<context>
    <name>Price</name>
    <message>
        <source>%1 samples</source>
        <translation>%1 Samples</translation>
    </message>
    <message>
        <source>Peak memory per GPU: %1 against %2, with fused kernels.</source>
        <translation>Spitzenspeicher pro GPU: %1 gegenüber %2, mit fusionierten Kerneln.</translation>
    </message>
    <message>
        <source>Model state per worker: %1 against %2.</source>
        <translation>Modellzustand pro Worker: %1 gegenüber %2.</translation>
    </message>
    <message>
        <source>ZeRO stage 1 saves nothing without optimizer state.</source>
        <translation>ZeRO-Stufe 1 spart ohne Optimiererzustand nichts.</translation>
    </message>
    <message>
        <source>The weight updates differ.</source>
        <translation>Die Gewichtsupdates unterscheiden sich.</translation>
    </message>
    <message>
        <source>The weight updates differ when gradients are late.</source>
        <translation>Die Gewichtsupdates unterscheiden sich, wenn Gradienten zu spät kommen.</translation>
    </message>
    <message>
        <source>Comparing what they learn, with five seeds …</source>
        <translation>Das Gelernte wird mit fünf Seeds verglichen …</translation>
    </message>
    <message>
        <source>Provisional, with %1 of 5 seeds: loss %2 against %3 …</source>
        <translation>Vorläufig, mit %1 von 5 Seeds: Verlust %2 gegenüber %3 …</translation>
    </message>
    <message>
        <source>Provisional, with %1 of 5 seeds: accuracy %2 against %3 …</source>
        <translation>Vorläufig, mit %1 von 5 Seeds: Genauigkeit %2 gegenüber %3 …</translation>
    </message>
    <message>
        <source>rate %1, untuned</source>
        <translation>Lernrate %1, nicht abgestimmt</translation>
    </message>
    <message>
        <source>rate %1 against %2, untuned</source>
        <translation>Lernrate %1 gegenüber %2, nicht abgestimmt</translation>
    </message>
    <message>
        <source>Ends with a %1 % lower loss</source>
        <translation>Endet mit %1 % weniger Verlust</translation>
    </message>
    <message>
        <source>Ends with a %1 % higher loss</source>
        <translation>Endet mit %1 % mehr Verlust</translation>
    </message>
    <message>
        <source>a loss of %1</source>
        <translation>Verlust %1</translation>
    </message>
    <message>
        <source>%1 accuracy</source>
        <translation>%1 Genauigkeit</translation>
    </message>
    <message>
        <source>%1 against %2</source>
        <translation>%1 gegenüber %2</translation>
    </message>
    <message>
        <source>Learns nothing: accuracy is %1</source>
        <translation>Lernt nichts: Genauigkeit %1</translation>
    </message>
    <message>
        <source>The baseline learns nothing: accuracy is %1</source>
        <translation>Die Vergleichsbasis lernt nichts: Genauigkeit %1</translation>
    </message>
    <message>
        <source>Neither learns anything: accuracy is %1</source>
        <translation>Keines von beiden lernt etwas: Genauigkeit %1</translation>
    </message>
    <message>
        <source>%1, at %2</source>
        <translation>%1, bei %2</translation>
    </message>
    <message>
        <source>%1, and reaches %3 about %2× as fast</source>
        <translation>%1 und erreicht %3 etwa %2-mal so schnell</translation>
    </message>
    <message>
        <source>%1, but reaches %3 about %2× as fast</source>
        <translation>%1, erreicht aber %3 etwa %2-mal so schnell</translation>
    </message>
    <message>
        <source>%1, and takes about %2× as long to reach %3</source>
        <translation>%1 und braucht bis %3 etwa %2-mal so lange</translation>
    </message>
    <message>
        <source>%1, but takes about %2× as long to reach %3</source>
        <translation>%1, braucht aber bis %3 etwa %2-mal so lange</translation>
    </message>
    <message>
        <source>No clear difference at the end: %1</source>
        <translation>Kein klarer Unterschied am Ende: %1</translation>
    </message>
    <message>
        <source>No clear difference at the end, or in the time to reach %1</source>
        <translation>Kein klarer Unterschied am Ende oder in der Zeit bis %1</translation>
    </message>
    <message>
        <source>Reaches %2 about %1× as fast, with no clear difference at the end</source>
        <translation>Erreicht %2 etwa %1-mal so schnell, ohne klaren Unterschied am Ende</translation>
    </message>
    <message>
        <source>Takes about %1× as long to reach %2, with no clear difference at the end</source>
        <translation>Braucht bis %2 etwa %1-mal so lange, ohne klaren Unterschied am Ende</translation>
    </message>
    <message>
        <source>Both setups were trained for %1 with five seeds. Over the last quarter, yours averages %2 and the baseline %3.</source>
        <translation>Beide wurden %1 lang mit fünf Seeds trainiert. Im letzten Viertel erreicht Ihre Wahl im Mittel %2, die Vergleichsbasis %3.</translation>
    </message>
    <message>
        <source>They reach the target, %1, after %2 and %3.</source>
        <translation>Sie erreichen das Ziel, %1, nach %2 und %3.</translation>
    </message>
    <message>
        <source>Tuning the learning rates can change the winner.</source>
        <translation>Mit abgestimmten Lernraten kann sich der Sieger ändern.</translation>
    </message>
    <message>
        <source>Training diverges with %1 of five seeds, and the baseline with %2 (%3).</source>
        <translation>Das Training divergiert bei %1 von fünf Seeds, die Vergleichsbasis bei %2 (%3).</translation>
    </message>
    <message>
        <source>Memory per worker: %1 against %2, without temporary buffers.</source>
        <translation>Speicher pro Worker: %1 gegenüber %2, ohne temporäre Puffer.</translation>
    </message>
    <message>
        <source>Memory per worker: %1 against %2, without gathered layers and other temporary buffers.</source>
        <translation>Speicher pro Worker: %1 gegenüber %2, ohne gesammelte Schichten und andere temporäre Puffer.</translation>
    </message>
    <message>
        <source>Ends %n point higher</source>
        <translation>Endet %n Punkt höher</translation>
    </message>
    <message>
        <source>Ends %n points higher</source>
        <translation>Endet %n Punkte höher</translation>
    </message>
    <message>
        <source>Ends %n point lower</source>
        <translation>Endet %n Punkt tiefer</translation>
    </message>
    <message>
        <source>Ends %n points lower</source>
        <translation>Endet %n Punkte tiefer</translation>
    </message>
</context>
<context>
    <name>ProgressFigure</name>
    <message>
        <source>A run adds a point for each epoch.</source>
        <translation>Ein Lauf ergänzt für jede Epoche einen Punkt.</translation>
    </message>
    <message>
        <source>built-in</source>
        <translation>eingebaut</translation>
    </message>
    <message>
        <source>lines: model, with the time per epoch</source>
        <translation>Linien: Modell, mit der Zeit pro Epoche</translation>
    </message>
    <message>
        <source>Epochs</source>
        <translation>Epochen</translation>
    </message>
    <message>
        <source>Cluster time (s)</source>
        <translation>Clusterzeit (s)</translation>
    </message>
    <message>
        <source>points: %1</source>
        <translation>Punkte: %1</translation>
    </message>
    <message>
        <source>%1 each</source>
        <translation>je %1</translation>
    </message>
    <message>
        <source>predicted</source>
        <translation>vorhergesagt</translation>
    </message>
    <message>
        <source>now</source>
        <translation>jetzt</translation>
    </message>
    <message>
        <source>Without faults</source>
        <translation>Ohne Störungen</translation>
    </message>
</context>
<context>
    <name>ResidualText</name>
    <message>
        <source>part</source>
        <translation>Teil</translation>
    </message>
    <message>
        <source>compute</source>
        <translation>Rechnen</translation>
    </message>
    <message>
        <source>latency</source>
        <translation>Latenz</translation>
    </message>
    <message>
        <source>bandwidth</source>
        <translation>Bandbreite</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>Warten</translation>
    </message>
    <message>
        <source>unexplained</source>
        <translation>unerklärt</translation>
    </message>
    <message>
        <source>epoch time</source>
        <translation>Epochenzeit</translation>
    </message>
    <message>
        <source>seconds per epoch</source>
        <translation>Sekunden pro Epoche</translation>
    </message>
    <message>
        <source>message latency on the critical path</source>
        <translation>Latenz der Nachrichten auf dem kritischen Pfad</translation>
    </message>
    <message>
        <source>transfer and queueing time on the links</source>
        <translation>Übertragungs- und Wartezeit auf den Links</translation>
    </message>
    <message>
        <source>waiting for workers that are slower than the mean (stragglers)</source>
        <translation>Warten auf Worker, die langsamer als das Mittel sind (Straggler)</translation>
    </message>
    <message>
        <source>waiting with no recorded cause</source>
        <translation>Warten ohne aufgezeichnete Ursache</translation>
    </message>
    <message>
        <source>seconds per epoch; the axis starts at %1</source>
        <translation>Sekunden pro Epoche; die Achse beginnt bei %1</translation>
    </message>
    <message>
        <source>Compute time per batch: %1, %2. Steps analysed: %3.</source>
        <translation>Rechenzeit: %1, %2. Ausgewertete Schritte: %3.</translation>
    </message>
    <message>
        <source>longer than predicted</source>
        <translation>länger als vorhergesagt</translation>
    </message>
    <message>
        <source>shorter than predicted</source>
        <translation>kürzer als vorhergesagt</translation>
    </message>
    <message>
        <source>The run matches the prediction.</source>
        <translation>Der Lauf entspricht der Vorhersage.</translation>
    </message>
    <message>
        <source>The run took %1 longer per epoch than predicted (%2).</source>
        <translation>Der Lauf dauerte pro Epoche %1 länger als vorhergesagt (%2).</translation>
    </message>
    <message>
        <source>The run was %1 faster per epoch than predicted (%2).</source>
        <translation>Der Lauf war pro Epoche %1 schneller als vorhergesagt (%2).</translation>
    </message>
    <message>
        <source>The largest part of the difference is &lt;b&gt;%1&lt;/b&gt;: %2.</source>
        <translation>Der größte Teil der Abweichung ist &lt;b&gt;%1&lt;/b&gt;: %2.</translation>
    </message>
    <message>
        <source>the mean compute time per batch differs from the calibrated value</source>
        <translation>die mittlere Rechenzeit pro Batch weicht vom kalibrierten Wert ab</translation>
    </message>
    <message>
        <source>effects that the prediction omits, such as start-up, uneven chunks and splitting messages into packets</source>
        <translation>Effekte, die die Vorhersage auslässt, etwa Anlauf, ungleiche Chunks und Aufteilung in Pakete</translation>
    </message>
    <message>
        <source>Predicted vs. measured</source>
        <translation>Vorhersage und Messung</translation>
    </message>
    <message>
        <source>The equation in arXiv 1909.02061 gives %1 per epoch; the run deviates from that time by %2.</source>
        <translation>Die Gleichung in arXiv 1909.02061 ergibt %1 pro Epoche; der Lauf weicht davon um %2 ab.</translation>
    </message>
    <message>
        <source>prediction range</source>
        <translation>Vorhersagebereich</translation>
    </message>
    <message>
        <source>inputs ±%1 %</source>
        <translation>Eingaben ±%1 %</translation>
    </message>
    <message>
        <source>Each epoch drops its incomplete last batch. On the full data set, an epoch would take %1 (predicted: %2). The charts show these extrapolated times.</source>
        <translation>Jede Epoche verwirft ihren unvollständigen letzten Batch. Wie in den Diagrammen auf den ganzen Datensatz hochgerechnet, dauert eine Epoche %1 (vorhergesagt: %2).</translation>
    </message>
    <message>
        <source>The equation adapted from arXiv 1909.02061 gives %1 per epoch; the run deviates from that time by %2.</source>
        <translation>Die aus arXiv 1909.02061 adaptierte Gleichung ergibt %1 pro Epoche; der Lauf weicht davon um %2 ab.</translation>
    </message>
    <message>
        <source>other overhead</source>
        <translation>Protokoll</translation>
    </message>
    <message>
        <source>predicted, %1</source>
        <translation>Modell, %1</translation>
    </message>
    <message>
        <source>predicted (fitted)</source>
        <translation>Modell, angepasst</translation>
    </message>
    <message>
        <source>A compute time of %2 per batch gives the best fit (runs fitted: %1). With that value, the measured epoch time differs from the prediction by %3. This is not an independent test, because the fit uses the same runs.</source>
        <translation>Eine Rechenzeit von %2 passt am besten zu den Läufen (n = %1). Mit diesem Wert weicht die gemessene Epochenzeit um %3 von der Vorhersage ab. Das ist kein unabhängiger Test, da die Anpassung dieselben Läufe verwendet.</translation>
    </message>
    <message>
        <source>The predicted epoch time varies as follows if compute time (t_c), bandwidth (B) or latency (alpha) is off by ±%1 %. %2.</source>
        <translation>Vorhergesagte Epochenzeit, wenn Rechenzeit (t_c), Bandbreite (B) oder Latenz (alpha) um %1 % abweicht: %2.</translation>
    </message>
    <message>
        <source>The prediction describes the built-in algorithm, not this Python code.</source>
        <translation>Die Vorhersage beschreibt den eingebauten Algorithmus, nicht diesen Python-Code.</translation>
    </message>
    <message>
        <source>Epoch time (s)</source>
        <translation>Epochenzeit (s)</translation>
    </message>
    <message numerus="yes">
        <source>%1 processes shared %n core(s).</source>
        <translation>
            <numerusform>%1 Prozesse teilten sich %n Kern.</numerusform>
            <numerusform>%1 Prozesse teilten sich %n Kerne.</numerusform>
        </translation>
    </message>
    <message>
        <source>Latency and bandwidth include waiting for a core, so they do not describe the network.</source>
        <translation>Latenz und Bandbreite enthalten das Warten auf einen Kern und beschreiben daher nicht das Netzwerk.</translation>
    </message>
</context>
<context>
    <name>RunStatus</name>
    <message>
        <source>Simulating the timing. Nothing is trained.</source>
        <translation>Die Zeiten werden simuliert. Es wird nichts trainiert.</translation>
    </message>
    <message>
        <source>Measuring the network: %1 of %2 links.</source>
        <translation>Das Netz wird gemessen: %1 von %2 Links.</translation>
    </message>
    <message numerus="yes">
        <source>Waiting for %n machine(s).</source>
        <translation>
            <numerusform>Warten auf %n Rechner.</numerusform>
            <numerusform>Warten auf %n Rechner.</numerusform>
        </translation>
    </message>
    <message>
        <source>Starting the processes.</source>
        <translation>Die Prozesse werden gestartet.</translation>
    </message>
    <message>
        <source>%1 The partial run is saved.</source>
        <translation>%1 Die bisherigen Daten sind gespeichert.</translation>
    </message>
    <message>
        <source>The run failed: %1</source>
        <translation>Der Lauf ist gescheitert: %1</translation>
    </message>
</context>
<context>
    <name>RunTabFigure</name>
    <message>
        <source>lines: %1</source>
        <translation>Linien: %1</translation>
    </message>
    <message>
        <source>half filled: %1</source>
        <translation>halb gefüllt: %1</translation>
    </message>
    <message>
        <source>points: %1</source>
        <translation>Punkte: %1</translation>
    </message>
    <message>
        <source>dashed: %1</source>
        <translation>gestrichelt: %1</translation>
    </message>
</context>
<context>
    <name>RunVerdict</name>
    <message>
        <source>%1 per epoch</source>
        <translation>%1 pro Epoche</translation>
    </message>
    <message>
        <source>%1 per full epoch</source>
        <translation>%1 pro voller Epoche</translation>
    </message>
    <message>
        <source>%1 per step</source>
        <translation>%1 pro Schritt</translation>
    </message>
    <message>
        <source>%1 processes share %2 cores, so waiting includes waiting for a core.</source>
        <translation>%1 Prozesse teilen sich %2 Kerne; die Wartezeit enthält daher das Warten auf einen Kern.</translation>
    </message>
    <message>
        <source>%1 processes share one core, so waiting includes waiting for that core.</source>
        <translation>%1 Prozesse teilen sich einen Kern; die Wartezeit enthält daher das Warten auf diesen Kern.</translation>
    </message>
    <message>
        <source>A batch takes %1× as long as in the calibration, so the cores may be busy.</source>
        <translation>Ein Batch dauert %1× so lange wie bei der Kalibrierung; die Kerne sind womöglich ausgelastet.</translation>
    </message>
    <message>
        <source>A server&apos;s link is busy %3 of the time, and communication costs %1 of %2.</source>
        <translation>Der Link eines Servers ist %3 der Zeit belegt, und die Kommunikation kostet %1 von %2.</translation>
    </message>
    <message>
        <source>After the change at %1: %2</source>
        <translation>Nach der Änderung bei %1: %2</translation>
    </message>
    <message>
        <source>Before the first change: %1</source>
        <translation>Vor der ersten Änderung: %1</translation>
    </message>
    <message>
        <source>Communication costs %1 of %2.</source>
        <translation>Die Kommunikation kostet %1 von %2.</translation>
    </message>
    <message>
        <source>Computation takes %1 of %2.</source>
        <translation>Das Rechnen dauert %1 von %2.</translation>
    </message>
    <message>
        <source>Eager-SGD adds %1 to a synchronous run&apos;s %2.</source>
        <translation>Eager-SGD braucht %1 mehr als synchrone %2.</translation>
    </message>
    <message>
        <source>Eager-SGD saves %1 of a synchronous run&apos;s %2.</source>
        <translation>Eager-SGD spart %1 gegenüber synchronen %2.</translation>
    </message>
    <message>
        <source>Eager-SGD saves nothing of a synchronous run&apos;s %1.</source>
        <translation>Eager-SGD spart nichts gegenüber synchronen %1.</translation>
    </message>
    <message>
        <source>Of all contributions, %1 are stale and %2 are skipped.</source>
        <translation>Von allen Beiträgen sind %1 veraltet und %2 ausgelassen.</translation>
    </message>
    <message>
        <source>No cost can be given after a message from %1 to %2 was lost.</source>
        <translation>Nach dem Verlust einer Nachricht von %1 an %2 lassen sich keine Kosten angeben.</translation>
    </message>
    <message>
        <source>No cost can be given while %1 is frozen.</source>
        <translation>Solange %1 eingefroren ist, lassen sich keine Kosten angeben.</translation>
    </message>
    <message>
        <source>No cost can be given while the link between %1 and %2 is cut.</source>
        <translation>Solange der Link zwischen %1 und %2 getrennt ist, lassen sich keine Kosten angeben.</translation>
    </message>
    <message>
        <source>No cost can be given without %1.</source>
        <translation>Ohne %1 lassen sich keine Kosten angeben.</translation>
    </message>
    <message>
        <source>No cost can be given, because this old run file does not record the new setting.</source>
        <translation>Es lassen sich keine Kosten angeben, weil diese alte Laufdatei die neue Einstellung nicht enthält.</translation>
    </message>
    <message>
        <source>Server updates cost %1 of %2.</source>
        <translation>Die Updates am Server kosten %1 von %2.</translation>
    </message>
    <message>
        <source>The pipeline bubble costs %1 of %2.</source>
        <translation>Die Pipeline-Blase kostet %1 von %2.</translation>
    </message>
    <message>
        <source>The server&apos;s link is busy %3 of the time, and communication costs %1 of %2.</source>
        <translation>Der Link des Servers ist %3 der Zeit belegt, und die Kommunikation kostet %1 von %2.</translation>
    </message>
    <message>
        <source>The straggler costs %1 of %2.</source>
        <translation>Der Straggler kostet %1 von %2.</translation>
    </message>
    <message>
        <source>The straggler costs %1.</source>
        <translation>Der Straggler kostet %1.</translation>
    </message>
    <message>
        <source>The straggler costs no time.</source>
        <translation>Der Straggler kostet keine Zeit.</translation>
    </message>
    <message>
        <source>The stragglers cost %1 of %2.</source>
        <translation>Die Straggler kosten %1 von %2.</translation>
    </message>
    <message>
        <source>The stragglers cost %1.</source>
        <translation>Die Straggler kosten %1.</translation>
    </message>
    <message>
        <source>The stragglers cost no time.</source>
        <translation>Die Straggler kosten keine Zeit.</translation>
    </message>
    <message>
        <source>They wait mostly for %1, which computes %2× as long as the median.</source>
        <translation>Sie warten meist auf %1, der %2× so lange rechnet wie der Median.</translation>
    </message>
    <message>
        <source>Too few steps to tell what the time goes to.</source>
        <translation>Zu wenige Schritte, um die Zeit aufzuschlüsseln.</translation>
    </message>
    <message>
        <source>Varying compute times cost %1 of %2.</source>
        <translation>Schwankende Rechenzeiten kosten %1 von %2.</translation>
    </message>
    <message>
        <source>Varying compute times cost %1.</source>
        <translation>Schwankende Rechenzeiten kosten %1.</translation>
    </message>
    <message>
        <source>Varying compute times cost no time.</source>
        <translation>Schwankende Rechenzeiten kosten keine Zeit.</translation>
    </message>
    <message>
        <source>Workers compute for %1 of %2.</source>
        <translation>Die Worker rechnen %1 von %2.</translation>
    </message>
    <message>
        <source>server %1</source>
        <translation>Server %1</translation>
    </message>
    <message>
        <source>worker %1</source>
        <translation>Worker %1</translation>
    </message>
    <message>
        <source>Mean staleness: %1 updates (max. %2).</source>
        <translation>Mittlere Staleness: %1 Updates (max. %2).</translation>
    </message>
    <message>
        <source>Before that, a fault lasted for %1 of the run&apos;s %2.</source>
        <translation>Davor dauerte eine Störung %1 von insgesamt %2.</translation>
    </message>
    <message>
        <source>Before that, communication cost %1 of the run&apos;s %2.</source>
        <translation>Davor kostete die Kommunikation %1 von insgesamt %2.</translation>
    </message>
    <message>
        <source>Before that, slow links cost %1 of the run&apos;s %2.</source>
        <translation>Davor kosteten langsame Links %1 von insgesamt %2.</translation>
    </message>
    <message>
        <source>Before that, the straggler cost %1 of the run&apos;s %2.</source>
        <translation>Davor kostete der Straggler %1 von insgesamt %2.</translation>
    </message>
    <message>
        <source>Before that, the stragglers cost %1 of the run&apos;s %2.</source>
        <translation>Davor kosteten die Straggler %1 von insgesamt %2.</translation>
    </message>
    <message>
        <source>Before that, varying compute times cost %1 of the run&apos;s %2.</source>
        <translation>Davor kosteten schwankende Rechenzeiten %1 von insgesamt %2.</translation>
    </message>
    <message>
        <source>The slow link of %3 costs %1 of %2.</source>
        <translation>Der langsame Link von %3 kostet %1 von %2.</translation>
    </message>
    <message>
        <source>The slow links cost %1 of %2.</source>
        <translation>Die langsamen Links kosten %1 von %2.</translation>
    </message>
    <message>
        <source>Communication costs %1 of %2, mostly through bandwidth.</source>
        <translation>Die Kommunikation kostet %1 von %2, vor allem durch die Bandbreite.</translation>
    </message>
    <message>
        <source>Communication costs %1 of %2, mostly through latency.</source>
        <translation>Die Kommunikation kostet %1 von %2, vor allem durch die Latenz.</translation>
    </message>
    <message>
        <source>Data loading costs %1 of %2.</source>
        <translation>Das Laden der Daten kostet %1 von %2.</translation>
    </message>
    <message>
        <source>Line %1 costs most (calls per step: %2, with %3).</source>
        <translation>Zeile %1 kostet am meisten (Aufrufe pro Schritt: %2, mit %3).</translation>
    </message>
    <message>
        <source>On average, a rank computes for %1 of %2.</source>
        <translation>Im Mittel rechnet ein Rang %1 von %2.</translation>
    </message>
    <message>
        <source>Rank %1 is busy for %2, and the least busy rank for %3.</source>
        <translation>Rang %1 arbeitet %2, der am wenigsten beschäftigte Rang %3.</translation>
    </message>
    <message>
        <source>The bubble, in which ranks wait for each other&apos;s results, costs %1 of %2.</source>
        <translation>Die Blase, in der Ränge auf die Ergebnisse anderer warten, kostet %1 von %2.</translation>
    </message>
    <message>
        <source>Unequal work costs %1 of %2.</source>
        <translation>Ungleich verteilte Arbeit kostet %1 von %2.</translation>
    </message>
    <message>
        <source>%1 of the gradients are dropped.</source>
        <translation>%1 der Gradienten werden verworfen.</translation>
    </message>
    <message>
        <source>A batch takes %1× as long as in the calibration, which costs %2.</source>
        <translation>Ein Batch dauert %1× so lange wie bei der Kalibrierung; das kostet %2.</translation>
    </message>
    <message>
        <source>The model leaves %1 unexplained.</source>
        <translation>Das Modell lässt %1 unerklärt.</translation>
    </message>
    <message>
        <source>The run is %1 faster than the model.</source>
        <translation>Der Lauf ist %1 schneller als das Modell.</translation>
    </message>
    <message>
        <source>The slow link of %2 costs %1.</source>
        <translation>Der langsame Link von %2 kostet %1.</translation>
    </message>
    <message>
        <source>The slow links cost %1.</source>
        <translation>Die langsamen Links kosten %1.</translation>
    </message>
    <message>
        <source>The slow links of %3 cost %1 of %2.</source>
        <translation>Die langsamen Links von %3 kosten %1 von %2.</translation>
    </message>
    <message>
        <source>%1 of the gradients are still pending at the end.</source>
        <translation>%1 der Gradienten stehen am Ende noch aus.</translation>
    </message>
    <message>
        <source>The run is %1 faster than the model, so no cause can be named.</source>
        <translation>Der Lauf ist %1 schneller als das Modell, daher lässt sich keine Ursache nennen.</translation>
    </message>
    <message>
        <source>Communication costs %1 of %2, mostly through jitter.</source>
        <translation>Die Kommunikation kostet %1 von %2, vor allem durch Jitter.</translation>
    </message>
    <message>
        <source>Communication costs %1 of %2, mostly through packet loss.</source>
        <translation>Die Kommunikation kostet %1 von %2, vor allem durch Paketverlust.</translation>
    </message>
    <message>
        <source>The model has learned nothing: its accuracy of %1 is no better than guessing.</source>
        <translation>Das Modell hat nichts gelernt: Seine Genauigkeit von %1 ist nicht besser als Raten.</translation>
    </message>
    <message>
        <source>1F1B&apos;s forward passes wait for gradients to return.</source>
        <translation>Bei 1F1B warten Vorwärtsdurchläufe auf zurückkehrende Gradienten.</translation>
    </message>
    <message>
        <source>Communication adds %1.</source>
        <translation>Die Kommunikation kostet weitere %1.</translation>
    </message>
    <message>
        <source>GPipe&apos;s forward passes never wait for a gradient.</source>
        <translation>Bei GPipe wartet kein Vorwärtsdurchlauf auf einen Gradienten.</translation>
    </message>
    <message>
        <source>The pipeline bubble adds %1.</source>
        <translation>Die Pipeline-Blase kostet weitere %1.</translation>
    </message>
    <message>
        <source>In the model: %1</source>
        <translation>Im Modell: %1</translation>
    </message>
    <message>
        <source>The run is %1 slower than the model.</source>
        <translation>Der Lauf ist %1 langsamer als das Modell.</translation>
    </message>
    <message>
        <source>The slow links of %2 cost %1.</source>
        <translation>Die langsamen Links von %2 kosten %1.</translation>
    </message>
    <message>
        <source>A single worker only computes (%2).</source>
        <translation>Ein einzelner Worker rechnet nur (%2).</translation>
    </message>
    <message>
        <source>Communication costs %1 of %2, as each worker waits for its own upload and download.</source>
        <translation>Die Kommunikation kostet %1 von %2, da jeder Worker auf seinen eigenen Upload und Download wartet.</translation>
    </message>
    <message>
        <source>Nearly all of the %2 is computation.</source>
        <translation>Die Zeit von %2 ist fast nur Rechenzeit.</translation>
    </message>
    <message>
        <source>The slowest stage (%1) computes %2× as long as the median.</source>
        <translation>Die langsamste Stufe (%1) rechnet %2× so lange wie der Median.</translation>
    </message>
    <message>
        <source>The uneven split adds %1.</source>
        <translation>Die ungleiche Aufteilung kostet zusätzlich %1.</translation>
    </message>
    <message>
        <source>The uneven split costs %1 of %2.</source>
        <translation>Die ungleiche Aufteilung kostet %1 von %2.</translation>
    </message>
    <message>
        <source>Unequal compute times help here: late workers compute during the allreduce.</source>
        <translation>Ungleiche Rechenzeiten helfen hier: Verspätete Worker rechnen während des Allreduce.</translation>
    </message>
</context>
<context>
    <name>ScenarioField</name>
    <message>
        <source>no limit</source>
        <translation>keine Grenze</translation>
    </message>
    <message>
        <source>Architecture</source>
        <translation>Architektur</translation>
    </message>
    <message>
        <source>Servers</source>
        <translation>Server</translation>
    </message>
    <message>
        <source>none</source>
        <translation>keine</translation>
    </message>
    <message>
        <source>Quorum</source>
        <translation>Quorum</translation>
    </message>
    <message>
        <source>all in order</source>
        <translation>alle der Reihe nach</translation>
    </message>
    <message>
        <source>all workers</source>
        <translation>alle Worker</translation>
    </message>
    <message>
        <source>contributors</source>
        <translation>Beitragende</translation>
    </message>
    <message>
        <source>ring</source>
        <translation>Ring</translation>
    </message>
    <message>
        <source>recursive doubling</source>
        <translation>Recursive Doubling</translation>
    </message>
    <message>
        <source>Activation</source>
        <translation>Aktivierung</translation>
    </message>
    <message>
        <source>Barrier after each round</source>
        <translation>Barriere nach jeder Runde</translation>
    </message>
    <message>
        <source>Full round every</source>
        <translation>Volle Runde alle</translation>
    </message>
    <message>
        <source>Buckets</source>
        <translation>Buckets</translation>
    </message>
    <message>
        <source>Network</source>
        <translation>Netz</translation>
    </message>
    <message>
        <source>measured</source>
        <translation>gemessen</translation>
    </message>
    <message>
        <source>table</source>
        <translation>Tabelle</translation>
    </message>
    <message>
        <source>uniform</source>
        <translation>gleichverteilt</translation>
    </message>
    <message>
        <source>exponential</source>
        <translation>exponentiell</translation>
    </message>
    <message>
        <source>log-normal</source>
        <translation>lognormal</translation>
    </message>
    <message>
        <source>Workers</source>
        <translation>Worker</translation>
    </message>
    <message>
        <source>Emulated network</source>
        <translation>Emuliertes Netz</translation>
    </message>
    <message>
        <source>Bandwidth</source>
        <translation>Bandbreite</translation>
    </message>
    <message>
        <source>Latency</source>
        <translation>Latenz</translation>
    </message>
    <message>
        <source>Jitter</source>
        <translation>Jitter</translation>
    </message>
    <message>
        <source>first come, first served</source>
        <translation>der Reihe nach</translation>
    </message>
    <message>
        <source>Segment</source>
        <translation>Segment</translation>
    </message>
    <message>
        <source>Spread</source>
        <translation>Streuung</translation>
    </message>
    <message>
        <source>Shortest</source>
        <translation>Kürzeste</translation>
    </message>
    <message>
        <source>Longest</source>
        <translation>Längste</translation>
    </message>
    <message>
        <source>Stragglers</source>
        <translation>Straggler</translation>
    </message>
    <message>
        <source>on</source>
        <translation>an</translation>
    </message>
    <message>
        <source>off</source>
        <translation>aus</translation>
    </message>
    <message>
        <source>small change</source>
        <translation>kleine Änderung</translation>
    </message>
    <message>
        <source>Model and data</source>
        <translation>Modell und Daten</translation>
    </message>
    <message>
        <source>Training</source>
        <translation>Training</translation>
    </message>
    <message>
        <source>This scenario</source>
        <translation>Dieses Szenario</translation>
    </message>
    <message>
        <source>Layers</source>
        <translation>Schichten</translation>
    </message>
    <message>
        <source>Activation function</source>
        <translation>Aktivierungsfunktion</translation>
    </message>
    <message>
        <source>ReLU</source>
        <translation>ReLU</translation>
    </message>
    <message>
        <source>sigmoid</source>
        <translation>Sigmoid</translation>
    </message>
    <message>
        <source>tanh</source>
        <translation>tanh</translation>
    </message>
    <message>
        <source>Loss function</source>
        <translation>Loss-Funktion</translation>
    </message>
    <message>
        <source>softmax cross-entropy</source>
        <translation>Softmax-Kreuzentropie</translation>
    </message>
    <message>
        <source>mean squared error</source>
        <translation>mittlerer quadratischer Fehler</translation>
    </message>
    <message>
        <source>He</source>
        <translation>He</translation>
    </message>
    <message>
        <source>Glorot</source>
        <translation>Glorot</translation>
    </message>
    <message>
        <source>normal</source>
        <translation>normalverteilt</translation>
    </message>
    <message>
        <source>Data</source>
        <translation>Daten</translation>
    </message>
    <message>
        <source>Fashion-MNIST mini</source>
        <translation>Fashion-MNIST mini</translation>
    </message>
    <message>
        <source>Fashion-MNIST</source>
        <translation>Fashion-MNIST</translation>
    </message>
    <message>
        <source>IDX files</source>
        <translation>IDX-Dateien</translation>
    </message>
    <message>
        <source>CSV file</source>
        <translation>CSV-Datei</translation>
    </message>
    <message>
        <source>hyperplane</source>
        <translation>Hyperebene</translation>
    </message>
    <message>
        <source>spiral</source>
        <translation>Spirale</translation>
    </message>
    <message>
        <source>File or folder</source>
        <translation>Datei oder Ordner</translation>
    </message>
    <message>
        <source>Epochs</source>
        <translation>Epochen</translation>
    </message>
    <message>
        <source>Steps</source>
        <translation>Schritte</translation>
    </message>
    <message>
        <source>Learning rate</source>
        <translation>Lernrate</translation>
    </message>
    <message>
        <source>Momentum</source>
        <translation>Momentum</translation>
    </message>
    <message>
        <source>Weight decay</source>
        <translation>Weight Decay</translation>
    </message>
    <message>
        <source>Warm-up</source>
        <translation>Warm-up</translation>
    </message>
    <message>
        <source>Seed</source>
        <translation>Seed</translation>
    </message>
    <message>
        <source>Planned faults</source>
        <translation>Geplante Störungen</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Name of the scenario.</source>
        <translation>Name des Szenarios.</translation>
    </message>
    <message>
        <source>Notes</source>
        <translation>Notizen</translation>
    </message>
    <message>
        <source>If a worker dies</source>
        <translation>Wenn ein Worker ausfällt</translation>
    </message>
    <message>
        <source>the run stops</source>
        <translation>endet der Lauf</translation>
    </message>
    <message>
        <source>Planned changes</source>
        <translation>Geplante Änderungen</translation>
    </message>
    <message>
        <source>Compression</source>
        <translation>Kompression</translation>
    </message>
    <message>
        <source>plain average</source>
        <translation>einfaches Mittel</translation>
    </message>
    <message>
        <source>Outer learning rate</source>
        <translation>Äußere Lernrate</translation>
    </message>
    <message>
        <source>Outer momentum</source>
        <translation>Äußeres Momentum</translation>
    </message>
    <message>
        <source>backup workers</source>
        <translation>Backup-Worker</translation>
    </message>
    <message>
        <source>Policies</source>
        <translation>Regeln</translation>
    </message>
    <message>
        <source>Table of times</source>
        <translation>Tabelle der Zeiten</translation>
    </message>
    <message>
        <source>Units</source>
        <translation>Einheiten</translation>
    </message>
    <message>
        <source>Bandwidth between racks</source>
        <translation>Bandbreite zwischen Racks</translation>
    </message>
    <message>
        <source>Latency between racks</source>
        <translation>Latenz zwischen Racks</translation>
    </message>
    <message>
        <source>Racks</source>
        <translation>Racks</translation>
    </message>
    <message>
        <source>no</source>
        <translation>nein</translation>
    </message>
    <message>
        <source>within a step</source>
        <translation>innerhalb eines Schritts</translation>
    </message>
    <message>
        <source>into the next step</source>
        <translation>bis in den nächsten Schritt</translation>
    </message>
    <message>
        <source>rounds</source>
        <translation>Runden</translation>
    </message>
    <message>
        <source>samples</source>
        <translation>Samples</translation>
    </message>
    <message>
        <source>Count epochs by</source>
        <translation>Epochen zählen nach</translation>
    </message>
    <message>
        <source>equal shards</source>
        <translation>gleiche Shards</translation>
    </message>
    <message>
        <source>whole tensors</source>
        <translation>ganze Tensoren</translation>
    </message>
    <message>
        <source>first in, first out</source>
        <translation>der Reihe nach</translation>
    </message>
    <message>
        <source>first layers first</source>
        <translation>erste Schichten zuerst</translation>
    </message>
    <message>
        <source>top-k</source>
        <translation>Top-k</translation>
    </message>
    <message>
        <source>sign (1-bit)</source>
        <translation>Vorzeichen</translation>
    </message>
    <message>
        <source>8-bit values</source>
        <translation>8-Bit-Werte</translation>
    </message>
    <message>
        <source>accumulate</source>
        <translation>akkumulieren</translation>
    </message>
    <message>
        <source>latest only</source>
        <translation>nur das neueste</translation>
    </message>
    <message>
        <source>skips to latest round</source>
        <translation>springt zur neuesten Runde</translation>
    </message>
    <message>
        <source>joins the current round</source>
        <translation>steigt in laufende Runde ein</translation>
    </message>
    <message>
        <source>ready workers</source>
        <translation>fertige Worker</translation>
    </message>
    <message>
        <source>average</source>
        <translation>mitteln</translation>
    </message>
    <message>
        <source>per worker</source>
        <translation>pro Worker</translation>
    </message>
    <message>
        <source>average, then update</source>
        <translation>mitteln, dann Update</translation>
    </message>
    <message>
        <source>update, then average</source>
        <translation>Update, dann mitteln</translation>
    </message>
    <message>
        <source>the others continue</source>
        <translation>machen die anderen weiter</translation>
    </message>
    <message>
        <source>round robin</source>
        <translation>Round Robin</translation>
    </message>
    <message>
        <source>same for all</source>
        <translation>gleich für alle</translation>
    </message>
    <message>
        <source>depends on batch size</source>
        <translation>nach Batchgröße</translation>
    </message>
    <message>
        <source>PyTorch default</source>
        <translation>wie PyTorch</translation>
    </message>
    <message>
        <source>shuffled (IID)</source>
        <translation>gemischt (IID)</translation>
    </message>
    <message>
        <source>by class (non-IID)</source>
        <translation>Klassen (non-IID)</translation>
    </message>
    <message>
        <source>via messages</source>
        <translation>Nachrichten</translation>
    </message>
    <message>
        <source>model size</source>
        <translation>Modellgröße</translation>
    </message>
    <message>
        <source>set by epochs</source>
        <translation>nach Epochen</translation>
    </message>
    <message>
        <source>Enter layer sizes as integers separated by hyphens, such as 196-64-10.</source>
        <translation>Geben Sie die Schichtgrößen als ganze Zahlen mit Bindestrichen ein, etwa 196-64-10.</translation>
    </message>
    <message>
        <source>idealized</source>
        <translation>idealisiert</translation>
    </message>
    <message>
        <source>arXiv 1908.04207</source>
        <translation>arXiv 1908.04207</translation>
    </message>
    <message>
        <source>authors&apos; code</source>
        <translation>Code der Autoren</translation>
    </message>
    <message>
        <source>custom</source>
        <translation>angepasst</translation>
    </message>
    <message>
        <source>Compute times</source>
        <translation>Rechenzeiten</translation>
    </message>
    <message>
        <source>A list of [epoch, factor]: from that epoch on, the learning rate is multiplied by the factor.</source>
        <translation>Liste von [Epoche, Faktor]: Ab dieser Epoche wird die Lernrate mit dem Faktor multipliziert.</translation>
    </message>
    <message>
        <source>Activation function of the hidden layers.</source>
        <translation>Aktivierungsfunktion der verborgenen Schichten.</translation>
    </message>
    <message>
        <source>Adapt quorum every</source>
        <translation>Quorum anpassen alle</translation>
    </message>
    <message>
        <source>After a worker misses this many consecutive rounds, the next round waits for all workers; 0 = off. A Ringside extension to eager-SGD.</source>
        <translation>Verpasst ein Worker so viele Runden in Folge, wartet die nächste Runde auf alle Worker; 0 = aus. Eine Ringside-Erweiterung von Eager-SGD.</translation>
    </message>
    <message>
        <source>All workers synchronize at a barrier after each round.</source>
        <translation>Alle Worker synchronisieren sich nach jeder Runde an einer Barriere.</translation>
    </message>
    <message>
        <source>Allreduce algorithm</source>
        <translation>Allreduce-Algorithmus</translation>
    </message>
    <message>
        <source>Bandwidth of a rack&apos;s uplink, in each direction.</source>
        <translation>Bandbreite des Uplinks eines Racks, pro Richtung.</translation>
    </message>
    <message>
        <source>Bandwidth of each node&apos;s network interface, in each direction.</source>
        <translation>Bandbreite der Netzwerkkarte jedes Knotens, pro Richtung.</translation>
    </message>
    <message>
        <source>Batch per worker</source>
        <translation>Batch pro Worker</translation>
    </message>
    <message>
        <source>Chunk</source>
        <translation>Chunk</translation>
    </message>
    <message>
        <source>Chunk size of the tree allreduce. Small chunks pipeline better; large chunks need fewer messages.</source>
        <translation>Chunk-Größe des Baum-Allreduce. Kleine Chunks verbessern das Pipelining, große brauchen weniger Nachrichten.</translation>
    </message>
    <message>
        <source>Coefficient of variation of the compute time: standard deviation divided by the mean.</source>
        <translation>Variationskoeffizient der Rechenzeit: Standardabweichung geteilt durch Mittelwert.</translation>
    </message>
    <message>
        <source>Compute time</source>
        <translation>Rechenzeit</translation>
    </message>
    <message>
        <source>Compute time per batch in seconds, one value per worker.</source>
        <translation>Rechenzeit pro Batch in Sekunden, ein Wert pro Worker.</translation>
    </message>
    <message>
        <source>Compute time per batch or per sample, the same for every worker and step.</source>
        <translation>Rechenzeit pro Batch oder pro Sample, gleich für jeden Worker und Schritt.</translation>
    </message>
    <message>
        <source>Contributors</source>
        <translation>Beitragende</translation>
    </message>
    <message>
        <source>Data partition</source>
        <translation>Datenpartition</translation>
    </message>
    <message>
        <source>Divide sum by</source>
        <translation>Summe geteilt durch</translation>
    </message>
    <message>
        <source>Ends the run after this many steps, overriding the number of epochs.</source>
        <translation>Beendet den Lauf nach dieser Anzahl Schritte, unabhängig von der Epochenzahl.</translation>
    </message>
    <message>
        <source>Error feedback</source>
        <translation>Error Feedback</translation>
    </message>
    <message>
        <source>Faults to inject into nodes or links at a given step or time.</source>
        <translation>Störungen, die zu einem bestimmten Schritt oder Zeitpunkt in Knoten oder Links ausgelöst werden.</translation>
    </message>
    <message>
        <source>Fraction of the gradient entries that top-k sends: 0.01 is 1 %.</source>
        <translation>Anteil der Gradienteneinträge, die Top-k sendet: 0,01 ist 1 %.</translation>
    </message>
    <message>
        <source>Free the gathered weights after the forward pass and allgather them again for the backward pass. Saves memory, but adds about 50 % traffic.</source>
        <translation>Gibt die Gewichte nach dem Forward-Pass frei und wiederholt das Allgather für den Backward-Pass. Spart Speicher, erzeugt aber etwa 50 % mehr Datenverkehr.</translation>
    </message>
    <message>
        <source>Free-form description of the scenario.</source>
        <translation>Freie Beschreibung des Szenarios.</translation>
    </message>
    <message>
        <source>Gossip order</source>
        <translation>Reihenfolge beim Gossip</translation>
    </message>
    <message>
        <source>Gradient compression: none, top-k (largest entries), signs only, or 8-bit quantization.</source>
        <translation>Gradientenkompression: keine, Top-k (größte Einträge), nur Vorzeichen oder 8-Bit-Quantisierung.</translation>
    </message>
    <message>
        <source>Gradient size</source>
        <translation>Gradientengröße</translation>
    </message>
    <message>
        <source>How the compute time per batch is determined: measured on this machine, specified, or drawn from a distribution.</source>
        <translation>Wie die Rechenzeit pro Batch bestimmt wird: auf diesem Rechner gemessen, vorgegeben oder aus einer Verteilung gezogen.</translation>
    </message>
    <message>
        <source>How the weights are initialized.</source>
        <translation>Wie die Gewichte initialisiert werden.</translation>
    </message>
    <message>
        <source>Interval in epochs at which the model replicas are synchronized; 0 = never.</source>
        <translation>Abstand in Epochen, in dem die Modellrepliken synchronisiert werden; 0 = nie.</translation>
    </message>
    <message>
        <source>Interval in epochs between evaluations on the test set.</source>
        <translation>Abstand in Epochen zwischen Auswertungen auf den Testdaten.</translation>
    </message>
    <message>
        <source>Late gradient</source>
        <translation>Später Gradient</translation>
    </message>
    <message>
        <source>Late worker</source>
        <translation>Später Worker</translation>
    </message>
    <message>
        <source>Layer widths of the multilayer perceptron, input first, such as 196-64-10.</source>
        <translation>Schichtbreiten des mehrschichtigen Perzeptrons, Eingabe zuerst, etwa 196-64-10.</translation>
    </message>
    <message>
        <source>Learning rate decay</source>
        <translation>Lernraten-Plan</translation>
    </message>
    <message>
        <source>Learning rate scaling</source>
        <translation>Lernraten-Skalierung</translation>
    </message>
    <message>
        <source>Link sharing</source>
        <translation>Link-Aufteilung</translation>
    </message>
    <message>
        <source>Local steps</source>
        <translation>Lokale Schritte</translation>
    </message>
    <message>
        <source>Lower end of the uniform distribution of compute times.</source>
        <translation>Untere Grenze der Gleichverteilung der Rechenzeiten.</translation>
    </message>
    <message>
        <source>Lower limit</source>
        <translation>Untergrenze</translation>
    </message>
    <message>
        <source>Max. misses</source>
        <translation>Max. verpasst</translation>
    </message>
    <message>
        <source>Max. pending gradients</source>
        <translation>Max. ausstehende Gradienten</translation>
    </message>
    <message>
        <source>Maximum random delay added to the latency of each message.</source>
        <translation>Maximale zufällige Verzögerung, die zur Latenz jeder Nachricht hinzukommt.</translation>
    </message>
    <message>
        <source>Mean of the random compute times.</source>
        <translation>Mittel der zufälligen Rechenzeiten.</translation>
    </message>
    <message>
        <source>Mean time per batch</source>
        <translation>Mittlere Zeit pro Batch</translation>
    </message>
    <message>
        <source>Missed results</source>
        <translation>Verpasste Ergebnisse</translation>
    </message>
    <message>
        <source>Momentum of DiLoCo&apos;s outer optimizer; typically 0.9.</source>
        <translation>Momentum des äußeren DiLoCo-Optimierers; üblich ist 0,9.</translation>
    </message>
    <message>
        <source>Node links</source>
        <translation>Knoten-Links</translation>
    </message>
    <message>
        <source>Number of epochs over which the learning rate rises from 0.</source>
        <translation>Anzahl der Epochen, über die die Lernrate von 0 ansteigt.</translation>
    </message>
    <message>
        <source>Number of local steps that each worker takes before the models are averaged.</source>
        <translation>Anzahl lokaler Schritte pro Worker, bevor die Modelle gemittelt werden.</translation>
    </message>
    <message>
        <source>Number of parameter servers. Each holds one shard of the weights.</source>
        <translation>Anzahl der Parameter-Server. Jeder hält einen Shard der Gewichte.</translation>
    </message>
    <message>
        <source>Number of passes over the training set.</source>
        <translation>Anzahl der Durchläufe durch die Trainingsdaten.</translation>
    </message>
    <message>
        <source>Number of racks. Workers are divided evenly, and links between racks have their own bandwidth and latency.</source>
        <translation>Anzahl der Racks. Die Worker werden gleichmäßig verteilt; Links zwischen Racks haben eigene Bandbreite und Latenz.</translation>
    </message>
    <message>
        <source>Number of worker processes (the world size).</source>
        <translation>Anzahl der Worker-Prozesse (World Size).</translation>
    </message>
    <message>
        <source>One-way latency between workers in different racks.</source>
        <translation>Einweg-Latenz zwischen Workern in verschiedenen Racks.</translation>
    </message>
    <message>
        <source>One-way latency: the time from sending the first bit to receiving it.</source>
        <translation>Einweg-Latenz: die Zeit vom Senden bis zum Empfang des ersten Bits.</translation>
    </message>
    <message>
        <source>Overlap</source>
        <translation>Überlappung</translation>
    </message>
    <message>
        <source>Packet loss</source>
        <translation>Paketverlust</translation>
    </message>
    <message>
        <source>Per-node overrides of bandwidth, latency, jitter and packet loss.</source>
        <translation>Abweichende Werte einzelner Knoten für Bandbreite, Latenz, Jitter und Paketverlust.</translation>
    </message>
    <message>
        <source>Random compute times are clamped to this minimum.</source>
        <translation>Zufällige Rechenzeiten werden auf dieses Minimum angehoben.</translation>
    </message>
    <message>
        <source>Random seed. The same seed gives the same initial weights, batches and random delays.</source>
        <translation>Seed des Zufallsgenerators. Derselbe Seed ergibt dieselben Anfangsgewichte, Batches und zufälligen Verzögerungen.</translation>
    </message>
    <message>
        <source>Reshard after forward</source>
        <translation>Nach dem Forward-Pass freigeben</translation>
    </message>
    <message>
        <source>SGD momentum factor, from 0 to below 1.</source>
        <translation>Momentum-Faktor von SGD, von 0 bis unter 1.</translation>
    </message>
    <message>
        <source>Send order</source>
        <translation>Sendefolge</translation>
    </message>
    <message>
        <source>Settings to change during the run, each at a given time.</source>
        <translation>Einstellungen, die während des Laufs zu einem bestimmten Zeitpunkt geändert werden.</translation>
    </message>
    <message>
        <source>Shared uplink</source>
        <translation>Gemeinsamer Uplink</translation>
    </message>
    <message>
        <source>Split the weights into equal shards, or assign whole tensors to the servers round-robin.</source>
        <translation>Die Gewichte in gleiche Shards teilen oder ganze Tensoren reihum den Servern zuweisen.</translation>
    </message>
    <message>
        <source>Staleness bound</source>
        <translation>Staleness-Schranke</translation>
    </message>
    <message>
        <source>Step assignment</source>
        <translation>Schrittzuteilung</translation>
    </message>
    <message>
        <source>Sync models by</source>
        <translation>Modelle angleichen durch</translation>
    </message>
    <message>
        <source>Sync models every</source>
        <translation>Modelle angleichen alle</translation>
    </message>
    <message>
        <source>Test every</source>
        <translation>Testen alle</translation>
    </message>
    <message>
        <source>The allreduce algorithm used in each eager-SGD round.</source>
        <translation>Der Allreduce-Algorithmus jeder Eager-SGD-Runde.</translation>
    </message>
    <message>
        <source>The dataset to train on.</source>
        <translation>Der Datensatz für das Training.</translation>
    </message>
    <message>
        <source>The workers in a rack share one uplink. If off, each worker has its own.</source>
        <translation>Die Worker eines Racks teilen sich einen Uplink. Andernfalls hat jeder Worker einen eigenen.</translation>
    </message>
    <message>
        <source>Time per batch or sample</source>
        <translation>Zeit pro Batch oder Sample</translation>
    </message>
    <message>
        <source>Time per worker</source>
        <translation>Zeit pro Worker</translation>
    </message>
    <message>
        <source>Time that a server takes to apply one weight update.</source>
        <translation>Zeit, die ein Server für ein Update der Gewichte braucht.</translation>
    </message>
    <message>
        <source>Top-k fraction</source>
        <translation>Top-k-Anteil</translation>
    </message>
    <message>
        <source>Update time</source>
        <translation>Update-Zeit</translation>
    </message>
    <message>
        <source>Upper end of the uniform distribution of compute times.</source>
        <translation>Obere Grenze der Gleichverteilung der Rechenzeiten.</translation>
    </message>
    <message>
        <source>Upper limit</source>
        <translation>Obergrenze</translation>
    </message>
    <message>
        <source>Wait budget</source>
        <translation>Wartebudget</translation>
    </message>
    <message>
        <source>Weight init</source>
        <translation>Initialisierung</translation>
    </message>
    <message>
        <source>Weight placement</source>
        <translation>Verteilung der Gewichte</translation>
    </message>
    <message>
        <source>Whether a worker averages weights with its neighbours before or after it applies its gradient.</source>
        <translation>Ob ein Worker die Gewichte vor oder nach dem Anwenden seines Gradienten mit den Nachbarn mittelt.</translation>
    </message>
    <message>
        <source>Whether the run stops when a worker dies, or continues with the remaining workers.</source>
        <translation>Ob der Lauf beim Ausfall eines Workers endet oder mit den übrigen Workern weiterläuft.</translation>
    </message>
    <message>
        <source>Applies only to IDX or CSV files.</source>
        <translation>Gilt nur mit IDX- oder CSV-Dateien.</translation>
    </message>
    <message>
        <source>Applies only to an adaptive quorum.</source>
        <translation>Gilt nur mit adaptivem Quorum.</translation>
    </message>
    <message>
        <source>Applies only to architectures that can finish a step while a worker is missing.</source>
        <translation>Gilt nur für Architekturen, die einen Schritt abschließen können, obwohl ein Worker fehlt.</translation>
    </message>
    <message>
        <source>Applies only to classification datasets.</source>
        <translation>Gilt nur mit Klassifikationsdaten.</translation>
    </message>
    <message>
        <source>Applies only to eager-SGD (solo, majority, quorum).</source>
        <translation>Gilt nur mit Eager-SGD (Solo, Mehrheit, Quorum).</translation>
    </message>
    <message>
        <source>Applies only to exponential or log-normal compute times.</source>
        <translation>Gilt nur mit exponentiellen oder lognormalen Rechenzeiten.</translation>
    </message>
    <message>
        <source>Applies only to fully sharded training, or when communication overlaps the next step.</source>
        <translation>Gilt nur für Fully Sharded oder wenn die Kommunikation den nächsten Schritt überlappt.</translation>
    </message>
    <message>
        <source>Applies only to gossip.</source>
        <translation>Gilt nur mit Gossip.</translation>
    </message>
    <message>
        <source>Applies only to local SGD with an outer learning rate (DiLoCo).</source>
        <translation>Gilt nur für lokales SGD mit äußerer Lernrate (DiLoCo).</translation>
    </message>
    <message>
        <source>Applies only to local SGD.</source>
        <translation>Gilt nur mit lokalem SGD.</translation>
    </message>
    <message>
        <source>Applies only to log-normal compute times.</source>
        <translation>Gilt nur mit lognormalen Rechenzeiten.</translation>
    </message>
    <message>
        <source>Applies only to parameter servers.</source>
        <translation>Gilt nur mit Parameter-Servern.</translation>
    </message>
    <message>
        <source>Applies only to quorum allreduce.</source>
        <translation>Gilt nur mit Quorum-Allreduce.</translation>
    </message>
    <message>
        <source>Applies only to the asynchronous parameter server.</source>
        <translation>Gilt nur mit dem asynchronen Parameter-Server.</translation>
    </message>
    <message>
        <source>Applies only to the double binary tree.</source>
        <translation>Gilt nur mit dem doppelten Binärbaum.</translation>
    </message>
    <message>
        <source>Applies only to top-k compression.</source>
        <translation>Gilt nur mit Top-k-Kompression.</translation>
    </message>
    <message>
        <source>Applies only to uniformly distributed compute times.</source>
        <translation>Gilt nur mit gleichverteilten Rechenzeiten.</translation>
    </message>
    <message>
        <source>Applies only when communication overlaps the next step.</source>
        <translation>Gilt nur, wenn die Kommunikation den nächsten Schritt überlappt.</translation>
    </message>
    <message>
        <source>Applies only when compute times are read from a table.</source>
        <translation>Gilt nur, wenn die Rechenzeiten aus einer Tabelle stammen.</translation>
    </message>
    <message>
        <source>Applies only when each worker has its own compute time.</source>
        <translation>Gilt nur, wenn jeder Worker eine eigene Rechenzeit hat.</translation>
    </message>
    <message>
        <source>Applies only when gradients are compressed.</source>
        <translation>Gilt nur, wenn Gradienten komprimiert werden.</translation>
    </message>
    <message>
        <source>Applies only when the model replicas are synchronized periodically.</source>
        <translation>Gilt nur, wenn die Modellrepliken periodisch synchronisiert werden.</translation>
    </message>
    <message>
        <source>Applies only when the network is emulated.</source>
        <translation>Gilt nur, wenn das Netz emuliert wird.</translation>
    </message>
    <message>
        <source>Applies only when the number of steps is not set.</source>
        <translation>Gilt nur, wenn keine Schrittzahl gesetzt ist.</translation>
    </message>
    <message>
        <source>Applies only when there are several racks and the network is emulated.</source>
        <translation>Gilt nur, wenn es mehrere Racks gibt und das Netz emuliert wird.</translation>
    </message>
    <message>
        <source>Fraction of network packets that are lost, from 0 to 0.5. Each lost packet is retransmitted once.</source>
        <translation>Anteil verlorener Netzwerkpakete, von 0 bis 0,5. Jedes verlorene Paket wird einmal erneut gesendet.</translation>
    </message>
    <message>
        <source>Whether concurrent messages share the bandwidth equally or are sent one after another.</source>
        <translation>Ob sich gleichzeitige Nachrichten die Bandbreite gleichmäßig teilen oder nacheinander gesendet werden.</translation>
    </message>
    <message>
        <source>Add the part of the gradient lost in compression (the residual) to the next gradient.</source>
        <translation>Addiert den bei der Kompression verlorenen Teil des Gradienten (das Residuum) zum nächsten Gradienten.</translation>
    </message>
    <message>
        <source>Applies only when communication overlaps computation within a step.</source>
        <translation>Gilt nur, wenn sich Kommunikation und Berechnung innerhalb eines Schritts überlappen.</translation>
    </message>
    <message>
        <source>Delay messages according to the configured bandwidth and latency. If off, messages travel at the speed of the real hardware.</source>
        <translation>Verzögert Nachrichten gemäß eingestellter Bandbreite und Latenz. Andernfalls gilt die Geschwindigkeit der echten Hardware.</translation>
    </message>
    <message>
        <source>Divide the gradient sum by the total number of workers, or by the number that contributed a gradient.</source>
        <translation>Teilt die Gradientensumme durch die Anzahl aller Worker oder nur derer, die einen Gradienten beigetragen haben.</translation>
    </message>
    <message>
        <source>Gradient size to assume in predictions and simulations, instead of the neural network&apos;s actual size.</source>
        <translation>Gradientengröße, die Vorhersagen und Simulationen statt der tatsächlichen Größe des neuronalen Netzes annehmen.</translation>
    </message>
    <message>
        <source>How samples are assigned to workers: shuffled (IID) or by class (non-IID). This field has the alias data.partition.</source>
        <translation>Wie die Samples auf die Worker verteilt werden: gemischt (IID) oder nach Klassen (Non-IID). Dieses Feld hat den Alias data.partition.</translation>
    </message>
    <message>
        <source>Number of rounds between automatic quorum adjustments; 0 = never. Each adjustment changes the quorum by at most one worker. A Ringside extension to eager-SGD.</source>
        <translation>Anzahl der Runden zwischen automatischen Anpassungen des Quorums; 0 = nie. Jede Anpassung ändert das Quorum um höchstens einen Worker. Eine Ringside-Erweiterung von Eager-SGD.</translation>
    </message>
    <message>
        <source>Number of workers that must have a gradient ready before an allreduce round starts.</source>
        <translation>Anzahl der Worker, deren Gradient fertig sein muss, bevor eine Allreduce-Runde beginnt.</translation>
    </message>
    <message>
        <source>Path to the CSV file, or to the folder with the four IDX files (MNIST format).</source>
        <translation>Pfad zur CSV-Datei oder zum Ordner mit den vier IDX-Dateien (MNIST-Format).</translation>
    </message>
    <message>
        <source>Synchronize the model replicas by broadcasting one worker&apos;s weights or by averaging all workers&apos; weights.</source>
        <translation>Synchronisiert die Modellrepliken per Broadcast der Gewichte eines Workers oder durch Mitteln über alle Worker.</translation>
    </message>
    <message>
        <source>The quorum is lowered when workers spend more than this fraction (0 to 1) of their time waiting.</source>
        <translation>Das Quorum wird gesenkt, wenn die Worker mehr als diesen Anteil (0 bis 1) ihrer Zeit warten.</translation>
    </message>
    <message>
        <source>A slow worker can miss several allreduce results. It then applies either all of them in order or only the newest.</source>
        <translation>Ein langsamer Worker kann mehrere Allreduce-Ergebnisse verpassen. Er wendet dann alle der Reihe nach an oder nur das neueste.</translation>
    </message>
    <message>
        <source>A unit is a group of weights exchanged together, as in FSDP. Use one unit per layer, or list each unit as three fractions: [size, forward time, backward time]. The sizes must add up to 1, and so must all the times.</source>
        <translation>Eine Einheit ist eine Gruppe gemeinsam ausgetauschter Gewichte, wie in FSDP. Wählen Sie eine Einheit pro Schicht oder geben Sie pro Einheit drei Anteile an: [Größe, Forward-Zeit, Backward-Zeit]. Die Größen müssen zusammen 1 ergeben, ebenso alle Zeiten.</translation>
    </message>
    <message>
        <source>Compute times in seconds: one row per worker, one value per step. The values repeat if the run has more steps.</source>
        <translation>Rechenzeiten in Sekunden: eine Zeile pro Worker, ein Wert pro Schritt. Nach ihrem letzten Wert beginnt eine Zeile von vorn.</translation>
    </message>
    <message>
        <source>Makes every nth allreduce round wait for all workers (a full round); 0 = never.</source>
        <translation>Jede n-te Runde ist eine volle Runde, die auf alle Worker wartet; 0 = nie.</translation>
    </message>
    <message>
        <source>Splits the gradient into buckets, either by layer or into equal parts. You can also list each bucket as [size, ready time]: [0.25, 0.5] holds 25 % of the gradient and is ready halfway through the computation.</source>
        <translation>Teilt den Gradienten in Buckets: nach Schichten, in gleiche Teile oder nach einer Liste von [Größe, fertig nach]. So ist [0.25, 0.5] ein Viertel des Gradienten, das nach der halben Rechenzeit fertig ist.</translation>
    </message>
    <message>
        <source>What a worker does after missing allreduce rounds: skip to the newest round, catch up round by round, or join the round in progress.</source>
        <translation>Ob ein Worker nach verpassten Runden zur neuesten Runde springt, Runde für Runde aufholt oder der laufenden Runde beitritt.</translation>
    </message>
    <message>
        <source>When this many late gradients are still unsent, the next allreduce waits for all workers; 0 = off. A Ringside extension to eager-SGD.</source>
        <translation>Stehen so viele Gradienten in Sendepuffern aus, wartet die nächste Runde auf alle Worker; 0 = aus. Eine Ringside-Erweiterung von Eager-SGD.</translation>
    </message>
    <message>
        <source>Whether every worker runs the same number of steps, or only the total is fixed and faster workers run more of them.</source>
        <translation>Ob jeder Worker eine feste Anzahl Schritte ausführt oder sich alle ein Schrittbudget teilen, sodass schnellere Worker mehr Schritte ausführen.</translation>
    </message>
    <message>
        <source>Which workers contribute to an allreduce: all workers that hold unsent gradients, or only those that have finished computing.</source>
        <translation>Ob das Allreduce ausstehende (ungesendete) Gradienten aller Worker einbezieht oder nur die der Worker, die fertig gerechnet haben.</translation>
    </message>
    <message>
        <source>Applies only when the compute time is set per batch or per sample.</source>
        <translation>Gilt nur, wenn die Rechenzeit pro Batch oder pro Sample vorgegeben ist.</translation>
    </message>
    <message>
        <source>How a worker handles a gradient that misses its allreduce: add it to any earlier late gradients, keep only the newest, or drop it.</source>
        <translation>Was mit einem Gradienten geschieht, der sein Allreduce verpasst. Er wird zu den ungesendeten Gradienten des Workers addiert, ersetzt sie oder wird verworfen.</translation>
    </message>
    <message>
        <source>catches up on rounds</source>
        <translation>holt alle Schritte nach</translation>
    </message>
    <message>
        <source>any with a gradient</source>
        <translation>alle Sendepuffer</translation>
    </message>
    <message>
        <source>broadcast</source>
        <translation>kopieren</translation>
    </message>
    <message>
        <source>shared by all workers</source>
        <translation>gemeinsamer Pool</translation>
    </message>
    <message>
        <source>%1: from %2 to %3</source>
        <translation>%1: von %2 auf %3</translation>
    </message>
    <message>
        <source>Applies only to the synchronous parameter server.</source>
        <translation>Gilt nur mit dem synchronen Parameter-Server.</translation>
    </message>
    <message>
        <source>Compression applies only to the synchronous parameter server, peer-to-peer and ring architectures.</source>
        <translation>Kompression gilt nur für den synchronen Parameter-Server, Peer-to-Peer und Ring.</translation>
    </message>
    <message>
        <source>Defines when an eager-SGD epoch ends: after as many allreduce rounds as a synchronous epoch, or after as many samples.</source>
        <translation>Ob Eager-SGD eine Epoche nach Allreduce-Runden oder nach verarbeiteten Samples zählt. Wählen Sie Samples, um pro Epoche so viel zu rechnen wie synchrones Training.</translation>
    </message>
    <message>
        <source>Patterns that slow down workers: fixed (always the same worker), random (chosen in each step), linear_skew (delay grows with rank), rotating_skew (delays shift by one rank per step), bursty (slow for several steps in a row), video_like (compute times vary, as with videos of different lengths).</source>
        <translation>Muster, die Worker verlangsamen: fixed (immer derselbe Worker), random (in jedem Schritt neu gewählt), linear_skew (Verzögerung wächst mit dem Rang), rotating_skew (Verzögerungen wandern pro Schritt um einen Rang), bursty (mehrere Schritte in Folge langsam), video_like (Rechenzeiten schwanken wie bei Videos verschiedener Länge).</translation>
    </message>
    <message>
        <source>Random compute times are clamped to this maximum. Set both limits to 0 to disable clamping.</source>
        <translation>Zufällige Rechenzeiten werden auf dieses Maximum begrenzt. Sind beide Grenzen 0, entfällt die Begrenzung.</translation>
    </message>
    <message>
        <source>The loss function. Ringside defines mean squared error as half the sum of squared errors over the n outputs, which is n/2 times PyTorch&apos;s MSELoss.</source>
        <translation>Die Loss-Funktion. Bei n Ausgaben ist der mittlere quadratische Fehler in Ringside das n/2-Fache von MSELoss in PyTorch, weil er die halbe Summe über die Ausgaben statt ihres Mittels nimmt.</translation>
    </message>
    <message>
        <source>automatic</source>
        <translation>automatisch</translation>
    </message>
    <message>
        <source>A point or a comma. If empty, it is inferred for each column.</source>
        <translation>Ein Punkt oder ein Komma. Wenn leer, wird es für jede Spalte erkannt.</translation>
    </message>
    <message>
        <source>Applies only to models with hidden layers.</source>
        <translation>Gilt nur für Modelle mit verborgenen Schichten.</translation>
    </message>
    <message>
        <source>Applies only when data.source is csv.</source>
        <translation>Gilt nur, wenn data.source csv ist.</translation>
    </message>
    <message>
        <source>Applies only when the network is emulated and links are shared fairly.</source>
        <translation>Gilt nur, wenn das Netzwerk emuliert wird und Links fair geteilt werden.</translation>
    </message>
    <message>
        <source>Categorical columns</source>
        <translation>Kategoriale Spalten</translation>
    </message>
    <message>
        <source>Columns to drop</source>
        <translation>Spalten weglassen</translation>
    </message>
    <message>
        <source>Columns to keep</source>
        <translation>Spalten behalten</translation>
    </message>
    <message>
        <source>Columns to use as inputs even if they look like IDs or free text.</source>
        <translation>Spalten, die Eingaben bleiben, auch wenn sie wie IDs oder Freitext aussehen.</translation>
    </message>
    <message>
        <source>Columns whose values are categories, exactly as written, even if they are numbers.</source>
        <translation>Spalten, deren Werte genau wie geschrieben Kategorien sind, auch wenn es Zahlen sind.</translation>
    </message>
    <message>
        <source>Comma-separated names or numbers of columns that are not inputs.</source>
        <translation>Namen oder Nummern der Spalten, die keine Eingaben sind, durch Kommas getrennt.</translation>
    </message>
    <message>
        <source>Decimal mark</source>
        <translation>Dezimalzeichen</translation>
    </message>
    <message>
        <source>Header line</source>
        <translation>Kopfzeile</translation>
    </message>
    <message>
        <source>Label column</source>
        <translation>Label-Spalte</translation>
    </message>
    <message>
        <source>Seed of the train/test split. It is separate from the scenario&apos;s seed, so repeated runs share one test set.</source>
        <translation>Seed der Aufteilung in Trainings- und Testdaten. Er ist vom Seed des Szenarios getrennt, damit wiederholte Läufe dieselben Testdaten nutzen.</translation>
    </message>
    <message>
        <source>Separator</source>
        <translation>Trennzeichen</translation>
    </message>
    <message>
        <source>Split seed</source>
        <translation>Seed der Aufteilung</translation>
    </message>
    <message>
        <source>Table reader version</source>
        <translation>Version des Tabellenlesers</translation>
    </message>
    <message>
        <source>Test fraction</source>
        <translation>Testanteil</translation>
    </message>
    <message>
        <source>Text encoding</source>
        <translation>Textkodierung</translation>
    </message>
    <message>
        <source>The character between fields, or &quot;tab&quot; or &quot;space&quot;. If empty, it is inferred.</source>
        <translation>Das Zeichen zwischen den Feldern oder „tab“ oder „space“. Wenn leer, wird es erkannt.</translation>
    </message>
    <message>
        <source>The column to predict: its name, or its number from 1. If empty, it is inferred from the table.</source>
        <translation>Die vorherzusagende Spalte: ihr Name oder ihre Nummer ab 1. Wenn leer, wird sie aus der Tabelle abgeleitet.</translation>
    </message>
    <message>
        <source>The encoding of the file, such as GBK or Shift_JIS. If empty, Unicode or Windows-1252 is detected.</source>
        <translation>Die Kodierung der Datei, etwa GBK oder Shift_JIS. Wenn leer, wird Unicode oder Windows-1252 erkannt.</translation>
    </message>
    <message>
        <source>The fraction of each class that is held out for testing.</source>
        <translation>Der Anteil jeder Klasse, der zum Testen zurückgehalten wird.</translation>
    </message>
    <message>
        <source>The line with the column names, or 0 if there is none. Lines above it are skipped. If not set, it is inferred.</source>
        <translation>Die Zeile mit den Spaltennamen oder 0, wenn es keine gibt. Zeilen darüber werden übersprungen. Ohne Angabe wird sie erkannt.</translation>
    </message>
    <message>
        <source>not set</source>
        <translation>nicht gesetzt</translation>
    </message>
    <message>
        <source>actual size</source>
        <translation>echte Größe</translation>
    </message>
    <message>
        <source>32 or 16. The gradient size refers to 32-bit values, so 16 halves all gradients and weights.</source>
        <translation>32 oder 16. Die Gradientengröße bezieht sich auf 32-Bit-Werte; 16 halbiert also alle Gradienten und Gewichte.</translation>
    </message>
    <message>
        <source>Allows any number of workers: after the last listed worker, the list starts again.</source>
        <translation>Erlaubt beliebig viele Worker: Nach dem letzten aufgeführten Worker beginnt die Liste von vorn.</translation>
    </message>
    <message>
        <source>An object with workers and rows of [bytes, seconds]. Ring allreduces take these times instead of those given by bandwidth, latency and racks.</source>
        <translation>Ein Objekt mit workers und rows aus [Bytes, Sekunden]. Ring-Allreduces dauern so lange, unabhängig von Bandbreite, Latenz und Racks.</translation>
    </message>
    <message>
        <source>Applies only to the ring, hierarchical, fully sharded, peer-to-peer, synchronous parameter server and gossip architectures.</source>
        <translation>Gilt nur für die Architekturen Ring, hierarchisch, Fully Sharded, Peer-to-Peer, synchroner Parameterserver und Gossip.</translation>
    </message>
    <message>
        <source>Applies only when the gradient size is set.</source>
        <translation>Gilt nur, wenn die Gradientengröße angegeben ist.</translation>
    </message>
    <message>
        <source>Bits per value</source>
        <translation>Bits pro Wert</translation>
    </message>
    <message>
        <source>Bucket size</source>
        <translation>Bucket-Größe</translation>
    </message>
    <message>
        <source>Consecutive buckets are merged until they reach this size in 32-bit values, as with bucket_cap_mb in PyTorch. Buckets are never split.</source>
        <translation>Aufeinanderfolgende Buckets werden zusammengefasst, bis sie diese Größe in 32-Bit-Werten erreichen, wie mit bucket_cap_mb in PyTorch. Buckets werden nie geteilt.</translation>
    </message>
    <message>
        <source>Dataset size</source>
        <translation>Datensatzgröße</translation>
    </message>
    <message>
        <source>GPUs per node</source>
        <translation>GPUs pro Knoten</translation>
    </message>
    <message>
        <source>Measured allreduce times</source>
        <translation>Gemessene Allreduce-Zeiten</translation>
    </message>
    <message>
        <source>Messages are split into segments (packets) of this size, so that concurrent messages can take turns on a link. If not set, it is a sixteenth of the gradient as sent (or of one server&apos;s shard), from 1448 bytes to 1 GB, which shares links as TCP does.</source>
        <translation>Nachrichten werden in Segmente (Pakete) dieser Größe geteilt, damit sich gleichzeitige Nachrichten auf einem Link abwechseln. Ohne Angabe ist es ein Sechzehntel des gesendeten Gradienten (oder des Shards eines Servers), von 1448 Bytes bis 1 GB; so werden Links wie bei TCP geteilt.</translation>
    </message>
    <message>
        <source>Number of training samples to assume instead of the dataset. This makes the scenario a timing study, which can be predicted and simulated but not trained.</source>
        <translation>Angenommene Anzahl der Trainings-Samples anstelle des Datensatzes. Das Szenario wird dadurch zur Zeitstudie, die sich vorhersagen und simulieren, aber nicht trainieren lässt.</translation>
    </message>
    <message>
        <source>Repeat for more workers</source>
        <translation>Für weitere Worker wiederholen</translation>
    </message>
    <message>
        <source>Workers per machine, instead of a number of racks. Each machine is modelled as a rack, so its size stays the same when the number of workers changes.</source>
        <translation>Worker pro Rechner, anstelle einer Anzahl von Racks. Jeder Rechner wird als Rack modelliert, dessen Größe gleich bleibt, wenn sich die Anzahl der Worker ändert.</translation>
    </message>
    <message>
        <source>GPipe</source>
        <translation>GPipe</translation>
    </message>
    <message>
        <source>1F1B</source>
        <translation>1F1B</translation>
    </message>
    <message>
        <source>interleaved 1F1B</source>
        <translation>verschränktes 1F1B</translation>
    </message>
    <message>
        <source>zero bubble (ZB-H1)</source>
        <translation>Zero Bubble (ZB-H1)</translation>
    </message>
    <message>
        <source>× replicas</source>
        <translation>× Replikate</translation>
    </message>
    <message>
        <source>SGD</source>
        <translation>SGD</translation>
    </message>
    <message>
        <source>Adam</source>
        <translation>Adam</translation>
    </message>
    <message>
        <source>AdamW</source>
        <translation>AdamW</translation>
    </message>
    <message>
        <source>constant</source>
        <translation>konstant</translation>
    </message>
    <message>
        <source>cosine decay</source>
        <translation>Kosinus-Abfall</translation>
    </message>
    <message>
        <source>1: optimizer state</source>
        <translation>1: Optimiererzustand</translation>
    </message>
    <message>
        <source>2: also gradients</source>
        <translation>2: auch Gradienten</translation>
    </message>
    <message>
        <source>3: also weights (FSDP)</source>
        <translation>3: auch Gewichte (FSDP)</translation>
    </message>
    <message>
        <source>Adam beta 1</source>
        <translation>Adam: Beta 1</translation>
    </message>
    <message>
        <source>Adam beta 2</source>
        <translation>Adam: Beta 2</translation>
    </message>
    <message>
        <source>Adam epsilon</source>
        <translation>Adam: Epsilon</translation>
    </message>
    <message>
        <source>Added to the denominator of Adam&apos;s update for numerical stability.</source>
        <translation>Wird für numerische Stabilität zum Nenner von Adams Update addiert.</translation>
    </message>
    <message>
        <source>After the warm-up, the learning rate stays constant or follows half a cosine down to 0 at the end of the run.</source>
        <translation>Nach dem Warm-up bleibt die Lernrate konstant oder fällt entlang eines halben Kosinus bis zum Ende des Laufs auf 0.</translation>
    </message>
    <message>
        <source>Applies only to Adam and AdamW.</source>
        <translation>Gilt nur für Adam und AdamW.</translation>
    </message>
    <message>
        <source>Applies only to pipeline and tensor parallelism.</source>
        <translation>Gilt nur für Pipeline- und Tensor-Parallelität.</translation>
    </message>
    <message>
        <source>Applies only to pipeline parallelism.</source>
        <translation>Gilt nur für Pipeline-Parallelität.</translation>
    </message>
    <message>
        <source>Applies only to the SGD optimizer.</source>
        <translation>Gilt nur für den Optimierer SGD.</translation>
    </message>
    <message>
        <source>Applies only to the fully sharded architecture with ZeRO stage 3.</source>
        <translation>Gilt nur für Fully Sharded mit ZeRO-Stufe 3.</translation>
    </message>
    <message>
        <source>Applies only to the interleaved pipeline schedule.</source>
        <translation>Gilt nur für den verschränkten Pipeline-Schedule.</translation>
    </message>
    <message>
        <source>Batch size per worker. With pipeline or tensor parallelism, it is the batch size per replica.</source>
        <translation>Batchgröße pro Worker. Bei Pipeline- oder Tensor-Parallelität gilt sie pro Replikat.</translation>
    </message>
    <message>
        <source>Data-parallel replicas</source>
        <translation>Replikate</translation>
    </message>
    <message>
        <source>Decay rate of Adam&apos;s running average of the gradient.</source>
        <translation>Abklingrate von Adams gleitendem Mittel des Gradienten.</translation>
    </message>
    <message>
        <source>Decay rate of Adam&apos;s running average of the squared gradient.</source>
        <translation>Abklingrate von Adams gleitendem Mittel des quadrierten Gradienten.</translation>
    </message>
    <message>
        <source>Gradient accumulation</source>
        <translation>Gradientenakkumulation</translation>
    </message>
    <message>
        <source>How the compute time is divided among the layers: by floating-point operations (flops), equally (equal), or as one list [forward, input gradient, weight gradient] per layer, with fractions that add up to 1.</source>
        <translation>Wie sich die Rechenzeit auf die Schichten verteilt: nach Gleitkommaoperationen (flops), gleichmäßig (equal) oder als eine Liste [vorwärts, Eingabegradient, Gewichtsgradient] pro Schicht, mit Anteilen, die zusammen 1 ergeben.</translation>
    </message>
    <message>
        <source>How the workers divide the training and exchange their results.</source>
        <translation>Wie die Worker das Training aufteilen und ihre Ergebnisse austauschen.</translation>
    </message>
    <message>
        <source>Layer times</source>
        <translation>Zeiten der Schichten</translation>
    </message>
    <message>
        <source>Layers per stage</source>
        <translation>Schichten pro Stufe</translation>
    </message>
    <message>
        <source>Learning rate of DiLoCo&apos;s outer optimizer, which applies the workers&apos; average weight change; typically 0.7. The DiLoCo paper uses AdamW for the local steps.</source>
        <translation>Lernrate von DiLoCos äußerem Optimierer, der die mittlere Gewichtsänderung der Worker anwendet; typisch ist 0,7. Das DiLoCo-Paper verwendet AdamW für die lokalen Schritte.</translation>
    </message>
    <message>
        <source>Learning rate schedule</source>
        <translation>Verlauf der Lernrate</translation>
    </message>
    <message>
        <source>Micro-batches</source>
        <translation>Mikro-Batches</translation>
    </message>
    <message>
        <source>Number of batches whose gradients are averaged before one exchange and one update.</source>
        <translation>Anzahl der Batches, deren Gradienten vor einem Austausch und einem Update gemittelt werden.</translation>
    </message>
    <message>
        <source>Number of copies of the split model. Each trains on its own batch, and a ring allreduce sums their gradients.</source>
        <translation>Anzahl der Kopien des aufgeteilten Modells. Jede trainiert mit ihrem eigenen Batch, und ein Ring-Allreduce summiert ihre Gradienten.</translation>
    </message>
    <message>
        <source>Number of equal parts into which a pipeline splits each batch. More micro-batches give a smaller bubble.</source>
        <translation>Anzahl gleich großer Teile, in die eine Pipeline jeden Batch zerlegt. Mehr Mikro-Batches verkleinern die Blase.</translation>
    </message>
    <message>
        <source>Number of layers in each (virtual) stage, such as [1, 1, 2]. If not set, the layers are split evenly, and the first stages take the remainder.</source>
        <translation>Anzahl der Schichten in jeder (virtuellen) Stufe, etwa [1, 1, 2]. Ohne Angabe werden die Schichten gleichmäßig verteilt; den Rest erhalten die ersten Stufen.</translation>
    </message>
    <message>
        <source>Number of separate groups of layers on each worker of an interleaved pipeline.</source>
        <translation>Anzahl getrennter Schichtgruppen auf jedem Worker einer verschränkten Pipeline.</translation>
    </message>
    <message>
        <source>Number of workers that share each pipeline stage. The number of stages is workers / (replicas x tensor ranks).</source>
        <translation>Anzahl der Worker, die sich eine Pipeline-Stufe teilen. Die Zahl der Stufen ist Worker / (Replikate x Tensor-Ränge).</translation>
    </message>
    <message>
        <source>Optimizer</source>
        <translation>Optimierer</translation>
    </message>
    <message>
        <source>Pipeline schedule</source>
        <translation>Pipeline-Schedule</translation>
    </message>
    <message>
        <source>SGD, Adam or AdamW, as PyTorch defines them. Adam usually needs a learning rate near 0.001.</source>
        <translation>SGD, Adam oder AdamW, wie PyTorch sie definiert. Adam braucht meist eine Lernrate um 0,001.</translation>
    </message>
    <message>
        <source>Step size of the optimizer, applied to the mean gradient.</source>
        <translation>Schrittweite des Optimierers, angewendet auf den mittleren Gradienten.</translation>
    </message>
    <message>
        <source>Tensor ranks</source>
        <translation>Tensor-Ränge</translation>
    </message>
    <message>
        <source>The order in which a stage runs the forward and backward passes of its micro-batches.</source>
        <translation>Die Reihenfolge, in der eine Stufe die Vorwärts- und Rückwärtsdurchläufe ihrer Mikro-Batches ausführt.</translation>
    </message>
    <message>
        <source>Virtual stages</source>
        <translation>Virtuelle Stufen</translation>
    </message>
    <message>
        <source>Weight decay coefficient, from 0 to 1: an L2 penalty, or decoupled decay with AdamW.</source>
        <translation>Koeffizient des Weight Decay, von 0 bis 1: eine L2-Strafe oder, bei AdamW, entkoppelter Weight Decay.</translation>
    </message>
    <message>
        <source>ZeRO stage</source>
        <translation>ZeRO-Stufe</translation>
    </message>
    <message>
        <source>Applies only when data.source is csv and data.reader is not 1.</source>
        <translation>Gilt nur, wenn data.source csv und data.reader nicht 1 ist.</translation>
    </message>
    <message>
        <source>Bytes per second that one worker reads from or writes to its memory.</source>
        <translation>Bytes pro Sekunde, die ein Worker aus seinem Speicher liest oder hineinschreibt.</translation>
    </message>
    <message>
        <source>Device FLOP/s</source>
        <translation>FLOP/s des Geräts</translation>
    </message>
    <message>
        <source>Floating-point operations per second of one worker.</source>
        <translation>Gleitkommaoperationen pro Sekunde eines Workers.</translation>
    </message>
    <message>
        <source>Memory bandwidth</source>
        <translation>Speicherbandbreite</translation>
    </message>
    <message>
        <source>Multiplies the computed times, to match a measured step.</source>
        <translation>Multipliziert die berechneten Zeiten, um einen gemessenen Schritt zu treffen.</translation>
    </message>
    <message>
        <source>Slowdown</source>
        <translation>Verlangsamung</translation>
    </message>
    <message>
        <source>selective</source>
        <translation>selektiv</translation>
    </message>
    <message>
        <source>full</source>
        <translation>vollständig</translation>
    </message>
    <message>
        <source>query, key and value</source>
        <translation>Query, Key und Value</translation>
    </message>
    <message>
        <source>all</source>
        <translation>alle</translation>
    </message>
    <message>
        <source>Activation recomputation</source>
        <translation>Neuberechnung der Aktivierungen</translation>
    </message>
    <message>
        <source>An MLP stores only the input of each segment of this many layers. If not set, it is the square root of a stage&apos;s layers, rounded up.</source>
        <translation>Ein MLP speichert nur die Eingabe jedes Abschnitts aus so vielen Schichten. Ohne Angabe ist es die aufgerundete Wurzel aus den Schichten einer Stufe.</translation>
    </message>
    <message>
        <source>Applies only to a transformer or a PyTorch script.</source>
        <translation>Gilt nur für einen Transformer oder ein PyTorch-Skript.</translation>
    </message>
    <message>
        <source>Applies only to a transformer with pipeline or tensor parallelism.</source>
        <translation>Gilt nur für einen Transformer mit Pipeline- oder Tensor-Parallelität.</translation>
    </message>
    <message>
        <source>Applies only to a transformer.</source>
        <translation>Gilt nur für einen Transformer.</translation>
    </message>
    <message>
        <source>Applies only to the fully sharded architecture, and to a transformer with pipeline or tensor parallelism.</source>
        <translation>Gilt nur für Fully Sharded und für einen Transformer mit Pipeline- oder Tensor-Parallelität.</translation>
    </message>
    <message>
        <source>Applies only to transformers, and to pipeline and tensor parallelism.</source>
        <translation>Gilt nur für Transformer sowie für Pipeline- und Tensor-Parallelität.</translation>
    </message>
    <message>
        <source>Applies only when an MLP recomputes its activations.</source>
        <translation>Gilt nur, wenn ein MLP seine Aktivierungen neu berechnet.</translation>
    </message>
    <message>
        <source>Attention heads</source>
        <translation>Attention-Köpfe</translation>
    </message>
    <message>
        <source>Attention scores are never stored, so memory grows only linearly with the sequence length.</source>
        <translation>Die Attention-Scores werden nie gespeichert; der Speicher wächst daher nur linear mit der Sequenzlänge.</translation>
    </message>
    <message>
        <source>Biases</source>
        <translation>Bias-Terme</translation>
    </message>
    <message>
        <source>Feed-forward size</source>
        <translation>Feed-Forward-Breite</translation>
    </message>
    <message>
        <source>Flash attention</source>
        <translation>Flash Attention</translation>
    </message>
    <message>
        <source>Flash attention efficiency</source>
        <translation>Effizienz von Flash Attention</translation>
    </message>
    <message>
        <source>Fraction of the peak FLOP/s that flash attention reaches, counting only the causal half.</source>
        <translation>Anteil der maximalen FLOP/s, den Flash Attention erreicht; nur die kausale Hälfte zählt.</translation>
    </message>
    <message>
        <source>Fraction of the peak FLOP/s that large matrix products reach.</source>
        <translation>Anteil der maximalen FLOP/s, den große Matrixprodukte erreichen.</translation>
    </message>
    <message>
        <source>GPU memory</source>
        <translation>GPU-Speicher</translation>
    </message>
    <message>
        <source>Gated feed-forward</source>
        <translation>Feed-Forward mit Gate</translation>
    </message>
    <message>
        <source>Head size</source>
        <translation>Kopfgröße</translation>
    </message>
    <message>
        <source>Hidden size</source>
        <translation>Modellbreite</translation>
    </message>
    <message>
        <source>Inner width of the feed-forward network. If not set, it is four times the hidden size.</source>
        <translation>Innere Breite des Feed-Forward-Netzes. Ohne Angabe ist sie das Vierfache der Modellbreite.</translation>
    </message>
    <message>
        <source>Key/value heads</source>
        <translation>Key/Value-Köpfe</translation>
    </message>
    <message>
        <source>Layers per checkpoint</source>
        <translation>Schichten pro Checkpoint</translation>
    </message>
    <message>
        <source>Matrix product efficiency</source>
        <translation>Effizienz der Matrixprodukte</translation>
    </message>
    <message>
        <source>Memory of one GPU. In place of all these fields, cluster.gpu can name a preset such as h100-80.</source>
        <translation>Speicher einer GPU. Statt all dieser Felder kann cluster.gpu eine Voreinstellung wie h100-80 nennen.</translation>
    </message>
    <message>
        <source>Number of decoder layers. A transformer replaces the MLP and makes the scenario a timing study.</source>
        <translation>Zahl der Decoder-Schichten. Ein Transformer ersetzt das MLP und macht das Szenario zu einer Zeitstudie.</translation>
    </message>
    <message>
        <source>Number of distinct tokens.</source>
        <translation>Zahl der verschiedenen Tokens.</translation>
    </message>
    <message>
        <source>Number of key and value heads, for grouped-query attention. If not set, each query head has its own.</source>
        <translation>Zahl der Key- und Value-Köpfe, für Grouped-Query-Attention. Ohne Angabe hat jeder Query-Kopf seine eigenen.</translation>
    </message>
    <message>
        <source>Number of learned position embeddings; 0 for rotary embeddings or ALiBi.</source>
        <translation>Zahl der gelernten Positions-Embeddings; 0 für Rotary Embeddings oder ALiBi.</translation>
    </message>
    <message>
        <source>Number of query heads.</source>
        <translation>Zahl der Query-Köpfe.</translation>
    </message>
    <message>
        <source>Position embeddings</source>
        <translation>Positions-Embeddings</translation>
    </message>
    <message>
        <source>Saves memory by repeating forward passes during the backward pass (activation checkpointing): none, selective (a transformer&apos;s attention scores) or full.</source>
        <translation>Spart Speicher, indem der Rückwärtsdurchlauf Vorwärtsdurchläufe wiederholt (Activation Checkpointing): keine, selektiv (die Attention-Scores eines Transformers) oder vollständig.</translation>
    </message>
    <message>
        <source>Sequence length</source>
        <translation>Sequenzlänge</translation>
    </message>
    <message>
        <source>Sequence parallelism</source>
        <translation>Sequenz-Parallelität</translation>
    </message>
    <message>
        <source>The feed-forward network has three matrices, as with SwiGLU, instead of two.</source>
        <translation>Das Feed-Forward-Netz hat wie bei SwiGLU drei Matrizen statt zwei.</translation>
    </message>
    <message>
        <source>The output layer shares its weights with the token embedding.</source>
        <translation>Die Ausgabeschicht teilt ihre Gewichte mit dem Token-Embedding.</translation>
    </message>
    <message>
        <source>The tensor ranks also divide the activations of norms and residual connections, which saves memory.</source>
        <translation>Die Tensor-Ränge teilen auch die Aktivierungen der Normierungen und Residualverbindungen auf; das spart Speicher.</translation>
    </message>
    <message>
        <source>Tied embeddings</source>
        <translation>Gekoppelte Embeddings</translation>
    </message>
    <message>
        <source>Tokens per sample.</source>
        <translation>Tokens pro Beispiel.</translation>
    </message>
    <message>
        <source>Transformer layers</source>
        <translation>Transformer-Schichten</translation>
    </message>
    <message>
        <source>Vocabulary size</source>
        <translation>Vokabulargröße</translation>
    </message>
    <message>
        <source>What is sharded across the replicas: 1 the optimizer state, 2 also the gradients, 3 also the weights (FSDP). A transformer with pipeline or tensor parallelism can also have 0, nothing.</source>
        <translation>Was auf die Replikate aufgeteilt wird: 1 der Optimiererzustand, 2 auch die Gradienten, 3 auch die Gewichte (FSDP). Ein Transformer mit Pipeline- oder Tensor-Parallelität kann auch 0 haben: nichts.</translation>
    </message>
    <message>
        <source>Which parts have biases: none, only the query, key and value projections (qkv), or all matrices and norms.</source>
        <translation>Welche Teile Bias-Terme haben: keine, nur die Query-, Key- und Value-Projektionen (qkv) oder alle Matrizen und Normierungen.</translation>
    </message>
    <message>
        <source>Width of one attention head. If not set, it is the hidden size divided by the heads.</source>
        <translation>Breite eines Attention-Kopfes. Ohne Angabe ist sie die Modellbreite geteilt durch die Zahl der Köpfe.</translation>
    </message>
    <message>
        <source>Width of the residual stream.</source>
        <translation>Breite des Residualstroms.</translation>
    </message>
    <message>
        <source>0: nothing (split transformer)</source>
        <translation>0: nichts (geteilter Transformer)</translation>
    </message>
    <message>
        <source>smallest layers first</source>
        <translation>kleinste Schichten zuerst</translation>
    </message>
    <message>
        <source>largest layers first</source>
        <translation>größte Schichten zuerst</translation>
    </message>
    <message>
        <source>Activation window</source>
        <translation>Aktivierungsfenster</translation>
    </message>
    <message>
        <source>Queued messages are sent in FIFO order, or by the priority of their layer: the first layers, which the next forward pass needs first, the smallest or the largest.</source>
        <translation>Wartende Nachrichten werden in FIFO-Reihenfolge oder nach der Priorität ihrer Schicht gesendet: die ersten Schichten, die der nächste Forward-Pass zuerst braucht, die kleinsten oder die größten.</translation>
    </message>
    <message>
        <source>Sends gradient buckets during the backward pass. The parameter server, peer to peer and the ring can also keep sending during the next forward pass, where each layer waits only for its own new weights.</source>
        <translation>Sendet Gradienten-Buckets während des Backward-Pass. Parameterserver, Peer-to-Peer und Ring können auch im nächsten Forward-Pass weitersenden; jede Schicht wartet dann nur auf ihre eigenen neuen Gewichte.</translation>
    </message>
    <message>
        <source>Simulated time needed to notify the workers that an eager-SGD round has started. Their gradients are collected after this delay. Only in simulation.</source>
        <translation>Simulierte Zeit, um die Worker über den Beginn einer Eager-SGD-Runde zu benachrichtigen. Ihre Gradienten werden nach dieser Verzögerung eingesammelt. Nur in der Simulation.</translation>
    </message>
    <message>
        <source>Workers receive a round&apos;s result at slightly different times. With this setting, a worker that started later may finish its gradient before it joins the next round. The window&apos;s length follows from the links.</source>
        <translation>Die Worker erhalten das Ergebnis einer Runde zu leicht verschiedenen Zeiten. Mit dieser Einstellung darf ein Worker, der später begonnen hat, seinen Gradienten vor der nächsten Runde fertigstellen. Die Länge des Fensters ergibt sich aus den Verbindungen.</translation>
    </message>
    <message>
        <source>mixed (32-bit gradients)</source>
        <translation>gemischt (32-Bit-Gradienten)</translation>
    </message>
    <message>
        <source>mixed (16-bit gradients)</source>
        <translation>gemischt (16-Bit-Gradienten)</translation>
    </message>
    <message>
        <source>fp32</source>
        <translation>fp32</translation>
    </message>
    <message>
        <source>bf16</source>
        <translation>bf16</translation>
    </message>
    <message>
        <source>Applies only to a transformer with full recomputation.</source>
        <translation>Gilt nur für einen Transformer mit vollständiger Neuberechnung.</translation>
    </message>
    <message>
        <source>Bytes per parameter with Adam: mixed has 18, with 32-bit gradients; mixed-16 has 16, with 16-bit gradients as in the ZeRO paper; fp32 has 16; bf16 has 8.</source>
        <translation>Byte pro Parameter mit Adam: mixed hat 18, mit 32-Bit-Gradienten; mixed-16 hat 16, mit 16-Bit-Gradienten wie im ZeRO-Paper; fp32 hat 16; bf16 hat 8.</translation>
    </message>
    <message>
        <source>Precision</source>
        <translation>Zahlenformat</translation>
    </message>
    <message>
        <source>Recomputed layers</source>
        <translation>Neu berechnete Schichten</translation>
    </message>
    <message>
        <source>The fraction of the layers that full recomputation covers, such as 0.5 for every second layer.</source>
        <translation>Der Anteil der Schichten, den die vollständige Neuberechnung umfasst, etwa 0,5 für jede zweite Schicht.</translation>
    </message>
    <message>
        <source>Applies only to ring, tree and hierarchical allreduce, fully sharded training, local SGD, and pipeline and tensor parallelism.</source>
        <translation>Gilt nur für Ring-, Baum- und hierarchisches Allreduce, Fully Sharded, Local SGD sowie Pipeline- und Tensorparallelität.</translation>
    </message>
    <message>
        <source>Applies only to a transformer without a parameter count.</source>
        <translation>Gilt nur für einen Transformer ohne vorgegebene Parameterzahl.</translation>
    </message>
    <message>
        <source>Bytes per parameter</source>
        <translation>Bytes pro Parameter</translation>
    </message>
    <message>
        <source>Fraction of the nominal bandwidth that all links reach. It replaces the fitted efficiencies and the fitted minimum latency.</source>
        <translation>Anteil der Nennbandbreite, den alle Links erreichen. Er ersetzt die angepassten Wirkungsgrade und die angepasste Mindestlatenz.</translation>
    </message>
    <message>
        <source>Fraction of the peak FLOP/s at which the model is computed. It replaces the fitted efficiencies; communication and the pipeline bubble come on top.</source>
        <translation>Anteil der Spitzen-FLOP/s, mit dem das Modell berechnet wird. Er ersetzt die angepassten Wirkungsgrade; Kommunikation und Pipeline-Blase kommen hinzu.</translation>
    </message>
    <message>
        <source>Given MFU</source>
        <translation>Vorgegebene MFU</translation>
    </message>
    <message>
        <source>Given link efficiency</source>
        <translation>Vorgegebener Wirkungsgrad der Links</translation>
    </message>
    <message>
        <source>Parameter count</source>
        <translation>Parameterzahl</translation>
    </message>
    <message>
        <source>Replaces the shape by a GPT-like one with this many parameters, such as 70B.</source>
        <translation>Ersetzt die Form durch eine GPT-ähnliche mit so vielen Parametern, etwa 70e9.</translation>
    </message>
    <message>
        <source>Tokens of the whole training, such as 15T. Predictions then give its duration.</source>
        <translation>Tokens des ganzen Trainings, etwa 15e12. Vorhersagen nennen dann seine Dauer.</translation>
    </message>
    <message>
        <source>Training tokens</source>
        <translation>Trainings-Tokens</translation>
    </message>
    <message>
        <source>Weights, gradients and optimizer state together, if the precision implies another sum.</source>
        <translation>Gewichte, Gradienten und Optimiererzustand zusammen, falls die Präzision eine andere Summe ergibt.</translation>
    </message>
    <message>
        <source>A PyTorch script has its own model, data and algorithm.</source>
        <translation>Ein PyTorch-Skript hat sein eigenes Modell, eigene Daten und einen eigenen Algorithmus.</translation>
    </message>
    <message>
        <source>A timing study reads no dataset and trains no model.</source>
        <translation>Eine Zeitstudie liest keinen Datensatz und trainiert kein Modell.</translation>
    </message>
    <message>
        <source>A transformer&apos;s sizes and times follow from model.transformer and cluster.gpu.</source>
        <translation>Größen und Zeiten eines Transformers folgen aus model.transformer und cluster.gpu.</translation>
    </message>
    <message>
        <source>A worker averages with both neighbours on a ring, or sends to one peer per step: 1, 2, 4, ... ranks ahead. That exponential graph gives stochastic gradient push.</source>
        <translation>Ein Worker mittelt mit beiden Nachbarn im Ring oder sendet pro Schritt an einen Partner: 1, 2, 4, ... Ränge weiter. Dieser exponentielle Graph ergibt Stochastic Gradient Push.</translation>
    </message>
    <message>
        <source>Applies only to eager-SGD with one step per round.</source>
        <translation>Gilt nur für Eager-SGD mit einem Schritt pro Runde.</translation>
    </message>
    <message>
        <source>Applies only with several data-parallel replicas.</source>
        <translation>Gilt nur bei mehreren datenparallelen Replikaten.</translation>
    </message>
    <message>
        <source>Applies only with several tensor ranks.</source>
        <translation>Gilt nur bei mehreren Tensor-Rängen.</translation>
    </message>
    <message>
        <source>Earlier releases treated this scenario in the same way.</source>
        <translation>Frühere Versionen haben dieses Szenario genauso behandelt.</translation>
    </message>
    <message>
        <source>Gossip graph</source>
        <translation>Gossip-Graph</translation>
    </message>
    <message>
        <source>Keeps the results of stored runs and sweeps: local SGD also averages at the end of each epoch, receivers ignore the send order, and a transformer&apos;s ZeRO stages 2 and 3 always overlap.</source>
        <translation>Erhält die Ergebnisse gespeicherter Läufe und Sweeps: Local SGD mittelt auch am Ende jeder Epoche, Empfänger ignorieren die Sendereihenfolge, und die ZeRO-Stufen 2 und 3 eines Transformers überlappen immer.</translation>
    </message>
    <message>
        <source>Number of local steps that a worker takes before it contributes. Above 1, it contributes its change of weights instead of a gradient, as in federated averaging.</source>
        <translation>Zahl der lokalen Schritte eines Workers vor seinem Beitrag. Bei mehr als einem trägt er die Änderung seiner Gewichte statt eines Gradienten bei, wie bei Federated Averaging.</translation>
    </message>
    <message>
        <source>Only one worker of a rack sends over its uplink.</source>
        <translation>Nur ein Worker eines Racks sendet über dessen Uplink.</translation>
    </message>
    <message>
        <source>Rules of earlier releases</source>
        <translation>Regeln früherer Versionen</translation>
    </message>
    <message>
        <source>The measured allreduce times replace it.</source>
        <translation>Die gemessenen Allreduce-Zeiten ersetzen diesen Wert.</translation>
    </message>
    <message>
        <source>ZeRO stage 1 exchanges the whole model at once.</source>
        <translation>ZeRO-Stufe 1 tauscht das ganze Modell auf einmal aus.</translation>
    </message>
    <message>
        <source>Local steps per round</source>
        <translation>Lokale Schritte pro Runde</translation>
    </message>
    <message>
        <source>New scenarios for a table use version 4. Version 3 may take a pandas index or the words of a single column as inputs. Version 2 also reads numbers with units as text, does not read ARFF, and takes the first column as the label less often. Version 1 has numeric inputs, the label last, and every fifth row for testing.</source>
        <translation>Neue Szenarien für eine Tabelle verwenden Version 4. Version 3 nimmt mitunter einen pandas-Index oder die Wörter einer einzelnen Spalte als Eingaben. Version 2 liest zudem Zahlen mit Einheiten als Text, liest kein ARFF und wählt seltener die erste Spalte als Label. Version 1 hat numerische Eingaben, das Label zuletzt und jede fünfte Zeile zum Testen.</translation>
    </message>
    <message>
        <source>keep the newest</source>
        <translation>nur den neuesten behalten</translation>
    </message>
    <message>
        <source>drop</source>
        <translation>verwerfen</translation>
    </message>
    <message>
        <source>Selects how eager-SGD handles late workers and their gradients. The backup workers preset waits for a set number of gradients (the quorum) and drops those that arrive later.</source>
        <translation>Voreinstellung dafür, wie Eager-SGD verspätete Worker und ihre Gradienten behandelt. Mit Backup-Workern nutzt jeder Schritt die zuerst eintreffenden Gradienten bis zum Quorum und verwirft die übrigen.</translation>
    </message>
    <message>
        <source>Also test every</source>
        <translation>Zusätzlich testen alle</translation>
    </message>
    <message>
        <source>Interval in steps between further evaluations, so that a target reached early in an epoch is not timed at its end.</source>
        <translation>Abstand weiterer Auswertungen in Schritten, damit ein früh in der Epoche erreichtes Ziel nicht erst an ihrem Ende zählt.</translation>
    </message>
    <message>
        <source>Computers whose nodes share one link. Messages within a machine take only the latency.</source>
        <translation>Rechner, deren Knoten sich einen Link teilen. Nachrichten innerhalb eines Rechners brauchen nur die Latenz.</translation>
    </message>
    <message>
        <source>Machines</source>
        <translation>Rechner</translation>
    </message>
    <message>
        <source>How many steps a worker may be ahead of the slowest one. With bound s, step c starts from weights that hold the steps of all workers up to c - s - 1.</source>
        <translation>Wie viele Schritte ein Worker dem langsamsten voraus sein darf. Bei Schranke s beginnt Schritt c mit Gewichten, die die Schritte aller Worker bis c - s - 1 enthalten.</translation>
    </message>
    <message>
        <source>Use the learning rate as given, or multiply it by the number of replicas (linear scaling). An asynchronous server applies each gradient alone, and there linear divides the rate by the workers.</source>
        <translation>Die Lernrate unverändert verwenden oder mit der Zahl der Replikate multiplizieren (lineare Skalierung). Ein asynchroner Server wendet jeden Gradienten einzeln an; dort teilt linear die Lernrate durch die Zahl der Worker.</translation>
    </message>
    <message>
        <source>Action</source>
        <translation>Aktion</translation>
    </message>
    <message>
        <source>Cores</source>
        <translation>Kerne</translation>
    </message>
    <message>
        <source>Delay</source>
        <translation>Verzögerung</translation>
    </message>
    <message>
        <source>Factor</source>
        <translation>Faktor</translation>
    </message>
    <message>
        <source>Kind</source>
        <translation>Art</translation>
    </message>
    <message>
        <source>Length</source>
        <translation>Länge</translation>
    </message>
    <message>
        <source>Longest delay</source>
        <translation>Längste Verzögerung</translation>
    </message>
    <message>
        <source>Machine</source>
        <translation>Rechner</translation>
    </message>
    <message>
        <source>Message type</source>
        <translation>Nachrichtentyp</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>Number</source>
        <translation>Anzahl</translation>
    </message>
    <message>
        <source>Part</source>
        <translation>Teil</translation>
    </message>
    <message>
        <source>Peer</source>
        <translation>Gegenstelle</translation>
    </message>
    <message>
        <source>Probability</source>
        <translation>Wahrscheinlichkeit</translation>
    </message>
    <message>
        <source>Shortest delay</source>
        <translation>Kürzeste Verzögerung</translation>
    </message>
    <message>
        <source>Step</source>
        <translation>Zuwachs</translation>
    </message>
    <message>
        <source>Worker</source>
        <translation>Worker</translation>
    </message>
    <message>
        <source>÷ workers</source>
        <translation>÷ Worker</translation>
    </message>
    <message>
        <source>Enter a value such as %1.</source>
        <translation>Geben Sie einen Wert wie %1 ein.</translation>
    </message>
    <message>
        <source>Batch per replica</source>
        <translation>Batch pro Replikat</translation>
    </message>
    <message>
        <source>Local bandwidth</source>
        <translation>Lokale Bandbreite</translation>
    </message>
    <message>
        <source>Local latency</source>
        <translation>Lokale Latenz</translation>
    </message>
    <message>
        <source>Bandwidth between nodes</source>
        <translation>Bandbreite zwischen Knoten</translation>
    </message>
    <message>
        <source>Latency between nodes</source>
        <translation>Latenz zwischen Knoten</translation>
    </message>
    <message>
        <source>Keeps the results of stored runs and sweeps: with overlap, a worker of a ring or of peer to peer begins its next step before its messages have left.</source>
        <translation>Erhält die Ergebnisse gespeicherter Läufe und Sweeps: Mit Überlappung beginnt ein Worker eines Rings oder von Peer-to-Peer seinen nächsten Schritt, bevor seine Nachrichten gesendet sind.</translation>
    </message>
    <message>
        <source>Steps do not wait for their sends</source>
        <translation>Schritte warten nicht auf ihr Senden</translation>
    </message>
    <message>
        <source>%1 and %n more setting</source>
        <translation>%1 und %n weitere Einstellung</translation>
    </message>
    <message>
        <source>%1 and %n more settings</source>
        <translation>%1 und %n weitere Einstellungen</translation>
    </message>
</context>
<context>
    <name>SettingPhrases</name>
    <message>
        <source>%1 within nodes</source>
        <translation>%1 innerhalb der Knoten</translation>
    </message>
    <message>
        <source>%1 between nodes</source>
        <translation>%1 zwischen den Knoten</translation>
    </message>
    <message>
        <source>measured compute times</source>
        <translation>gemessene Rechenzeiten</translation>
    </message>
    <message>
        <source>compute times: %1</source>
        <translation>Rechenzeiten: %1</translation>
    </message>
    <message>
        <source>%1 GPUs</source>
        <translation>GPUs vom Typ %1</translation>
    </message>
    <message>
        <source>global batch %1</source>
        <translation>globaler Batch %1</translation>
    </message>
</context>
<context>
    <name>SettingText</name>
    <message>
        <source>eager %1</source>
        <translation>Eager %1</translation>
    </message>
    <message>
        <source>straggler × %L1</source>
        <translation>Straggler × %L1</translation>
    </message>
    <message>
        <source>%1 layers</source>
        <translation>%1 Schichten</translation>
    </message>
    <message>
        <source>model %1</source>
        <translation>Modell %1</translation>
    </message>
    <message>
        <source>%1 per batch</source>
        <translation>%1 pro Batch</translation>
    </message>
    <message>
        <source>%1 per sample</source>
        <translation>%1 pro Sample</translation>
    </message>
    <message>
        <source>measured compute times</source>
        <translation>gemessene Rechenzeiten</translation>
    </message>
    <message>
        <source>varying compute times</source>
        <translation>schwankende Rechenzeiten</translation>
    </message>
    <message>
        <source>global batch %1</source>
        <translation>globaler Batch %1</translation>
    </message>
    <message>
        <source>compute time %1</source>
        <translation>Rechenzeit %1</translation>
    </message>
    <message>
        <source>%1: custom</source>
        <translation>%1: eigene Werte</translation>
    </message>
    <message>
        <source>latency %1</source>
        <translation>Latenz %1</translation>
    </message>
    <message>
        <source>unrecorded change</source>
        <translation>nicht aufgezeichnete Änderung</translation>
    </message>
    <message>
        <source>%1 between racks</source>
        <translation>%1 zwischen Racks</translation>
    </message>
    <message>
        <source>%1, %2 more settings</source>
        <translation>%1, %2 weitere Einstellungen</translation>
    </message>
    <message>
        <source>%1 within racks</source>
        <translation>%1 in den Racks</translation>
    </message>
    <message>
        <source>batch %L1</source>
        <translation>Batch %L1</translation>
    </message>
    <message>
        <source>no racks</source>
        <translation>keine Racks</translation>
    </message>
    <message>
        <source>%1 racks</source>
        <translation>%1 Racks</translation>
    </message>
    <message>
        <source>equal links</source>
        <translation>gleiche Links</translation>
    </message>
    <message>
        <source>%1 at %2</source>
        <translation>%1 mit %2</translation>
    </message>
    <message>
        <source>%1-bit gradients</source>
        <translation>%1-Bit-Gradienten</translation>
    </message>
    <message>
        <source>%1 within nodes</source>
        <translation>%1 innerhalb der Knoten</translation>
    </message>
    <message>
        <source>%1 between nodes</source>
        <translation>%1 zwischen den Knoten</translation>
    </message>
    <message>
        <source>no compression</source>
        <translation>keine Kompression</translation>
    </message>
    <message>
        <source>compression to %1</source>
        <translation>Kompression auf %1</translation>
    </message>
    <message>
        <source>compute time %1 per batch</source>
        <translation>Rechenzeit %1 pro Batch</translation>
    </message>
    <message>
        <source>compute time %1 per sample</source>
        <translation>Rechenzeit %1 pro Sample</translation>
    </message>
    <message>
        <source>emulated network</source>
        <translation>emuliertes Netz</translation>
    </message>
    <message>
        <source>recomputation of %1 of the layers</source>
        <translation>Neuberechnung von %1 der Schichten</translation>
    </message>
    <message>
        <source>batch size %1</source>
        <translation>Batchgröße %1</translation>
    </message>
    <message>
        <source>batch size %1 per worker</source>
        <translation>Batchgröße %1 pro Worker</translation>
    </message>
    <message>
        <source>%1 samples</source>
        <translation>%1 Samples</translation>
    </message>
    <message>
        <source>equal samples</source>
        <translation>gleich viele Samples</translation>
    </message>
    <message>
        <source>equal steps</source>
        <translation>gleich viele Schritte</translation>
    </message>
    <message>
        <source>seed %1</source>
        <translation>Seed %1</translation>
    </message>
    <message>
        <source>no emulation</source>
        <translation>ohne Emulation</translation>
    </message>
    <message>
        <source>delays by rank</source>
        <translation>gestaffelte Verzögerung</translation>
    </message>
    <message>
        <source>late gradients added up</source>
        <translation>verspätete Gradienten addiert</translation>
    </message>
    <message>
        <source>late gradients dropped</source>
        <translation>verspätete Gradienten verworfen</translation>
    </message>
    <message>
        <source>late gradients replaced</source>
        <translation>verspätete Gradienten ersetzt</translation>
    </message>
    <message>
        <source>no regular full rounds</source>
        <translation>keine regelmäßigen vollen Runden</translation>
    </message>
    <message>
        <source>no limit on misses</source>
        <translation>verpasste Runden unbegrenzt</translation>
    </message>
    <message>
        <source>no limit on pending gradients</source>
        <translation>ausstehende Gradienten unbegrenzt</translation>
    </message>
    <message>
        <source>fixed quorum</source>
        <translation>festes Quorum</translation>
    </message>
    <message>
        <source>no model synchronization</source>
        <translation>kein Angleichen der Modelle</translation>
    </message>
    <message>
        <source>%1 equal units</source>
        <translation>%1 gleich große Einheiten</translation>
    </message>
    <message>
        <source>%n epoch</source>
        <translation>%n Epoche</translation>
    </message>
    <message>
        <source>%n epochs</source>
        <translation>%n Epochen</translation>
    </message>
    <message>
        <source>%n bucket</source>
        <translation>%n Bucket</translation>
    </message>
    <message>
        <source>%n buckets</source>
        <translation>%n Buckets</translation>
    </message>
    <message>
        <source>%n GPU per node</source>
        <translation>%n GPU pro Knoten</translation>
    </message>
    <message>
        <source>%n GPUs per node</source>
        <translation>%n GPUs pro Knoten</translation>
    </message>
</context>
<context>
    <name>SettingsCaption</name>
    <message>
        <source>from %1: %2</source>
        <translation>ab %1: %2</translation>
    </message>
    <message>
        <source>then %1 changes</source>
        <translation>dann %1 Änderungen</translation>
    </message>
    <message>
        <source>from %1 (after %2 steps): %3</source>
        <translation>ab %1 (nach %2 Schritten): %3</translation>
    </message>
</context>
<context>
    <name>SetupSummary</name>
    <message>
        <source>%1-%2-…-%3 (%4 layers)</source>
        <translation>%1-%2-…-%3 (%4 Schichten)</translation>
    </message>
    <message>
        <source>%1 racks, %2 between them</source>
        <translation>%1 Racks, %2 dazwischen</translation>
    </message>
    <message>
        <source>%1 per batch of %2</source>
        <translation>%1 pro Batch von %2</translation>
    </message>
    <message>
        <source>measured compute times</source>
        <translation>gemessene Rechenzeiten</translation>
    </message>
    <message>
        <source>varying compute times</source>
        <translation>schwankende Rechenzeiten</translation>
    </message>
    <message>
        <source>Model %1</source>
        <translation>Modell %1</translation>
    </message>
    <message>
        <source>global batch %1</source>
        <translation>globaler Batch %1</translation>
    </message>
    <message>
        <source>timing only</source>
        <translation>nur Zeiten</translation>
    </message>
    <message>
        <source>Python code</source>
        <translation>Python-Code</translation>
    </message>
    <message>
        <source>Adjusted: %1. %2</source>
        <translation>Angepasst: %1. %2</translation>
    </message>
    <message>
        <source>no two equal racks</source>
        <translation>keine zwei gleichen Racks</translation>
    </message>
    <message>
        <source>model not split</source>
        <translation>Modell nicht aufgeteilt</translation>
    </message>
    <message>
        <source>unequal stages</source>
        <translation>ungleiche Stufen</translation>
    </message>
    <message>
        <source>one dominant layer</source>
        <translation>eine dominante Schicht</translation>
    </message>
    <message>
        <source>global batch changed</source>
        <translation>globaler Batch geändert</translation>
    </message>
    <message>
        <source>compute time not scaled</source>
        <translation>Rechenzeit nicht skaliert</translation>
    </message>
    <message>
        <source>epochs count rounds</source>
        <translation>Epochen zählen Runden</translation>
    </message>
    <message>
        <source>steps per worker</source>
        <translation>Schritte pro Worker</translation>
    </message>
    <message>
        <source>too few steps</source>
        <translation>zu wenige Schritte</translation>
    </message>
    <message>
        <source>PyTorch %1</source>
        <translation>PyTorch %1</translation>
    </message>
    <message>
        <source>%1 within a rack</source>
        <translation>%1 im Rack</translation>
    </message>
    <message>
        <source>split changed</source>
        <translation>Aufteilung geändert</translation>
    </message>
    <message>
        <source>the same %1 of compute</source>
        <translation>weiterhin %1 Rechenzeit</translation>
    </message>
    <message>
        <source>%n node of %1 GPUs</source>
        <translation>%n Knoten mit %1 GPUs</translation>
    </message>
    <message>
        <source>%n nodes of %1 GPUs</source>
        <translation>%n Knoten mit je %1 GPUs</translation>
    </message>
</context>
<context>
    <name>Shaping</name>
    <message>
        <source>Shaped links need the program %1.</source>
        <translation>Gedrosselte Verbindungen brauchen das Programm %1.</translation>
    </message>
    <message>
        <source>It is part of the iproute2 tools.</source>
        <translation>Es gehört zu den Werkzeugen von iproute2.</translation>
    </message>
    <message>
        <source>This system forbids more namespaces, which shaped links need.</source>
        <translation>Dieses System verbietet weitere Namespaces, die gedrosselte Verbindungen brauchen.</translation>
    </message>
    <message>
        <source>This command lets every user create them, until the next restart:</source>
        <translation>Dieser Befehl erlaubt allen Benutzern bis zum nächsten Neustart, sie anzulegen:</translation>
    </message>
    <message>
        <source>A shaped link ran at %1 times its intended rate, so it cannot test the model.</source>
        <translation>Eine gedrosselte Verbindung lief mit dem %1-Fachen ihrer vorgesehenen Rate und kann das Modell daher nicht prüfen.</translation>
    </message>
    <message>
        <source>Close other programs and try again. If it stays wrong, this system&apos;s tc or its timers cannot shape a link.</source>
        <translation>Schließen Sie andere Programme und versuchen Sie es erneut. Bleibt die Rate falsch, können tc oder die Timer dieses Systems keine Verbindung drosseln.</translation>
    </message>
    <message>
        <source>AppArmor restricts the user namespaces that shaped links need (%1).</source>
        <translation>AppArmor beschränkt die User-Namespaces, die gedrosselte Verbindungen brauchen (%1).</translation>
    </message>
    <message>
        <source>These commands let this installation create them, and so also anyone who can replace its programs. Start Ringside again afterwards:</source>
        <translation>Diese Befehle erlauben es dieser Installation, sie anzulegen, und damit allen, die ihre Programme ersetzen können. Starten Sie Ringside danach neu:</translation>
    </message>
    <message>
        <source>This system forbids the namespaces that shaped links need (%1).</source>
        <translation>Dieses System verbietet die Namespaces, die gedrosselte Verbindungen brauchen (%1).</translation>
    </message>
    <message>
        <source>Start the container with a seccomp profile that allows unshare and setns.</source>
        <translation>Starten Sie den Container mit einem seccomp-Profil, das unshare und setns erlaubt.</translation>
    </message>
    <message>
        <source>Ask its administrator to allow user namespaces, or measure as root.</source>
        <translation>Lassen Sie User-Namespaces von der Administration erlauben, oder messen Sie als root.</translation>
    </message>
    <message>
        <source>The kernel could not set up a shaped link (%1).</source>
        <translation>Der Kernel konnte keine gedrosselte Verbindung einrichten (%1).</translation>
    </message>
    <message>
        <source>It needs the modules veth, bridge and sch_tbf. Run &quot;wsl --update&quot; in Windows to get them.</source>
        <translation>Er braucht die Module veth, bridge und sch_tbf. Führen Sie dafür unter Windows „wsl --update“ aus.</translation>
    </message>
    <message>
        <source>The modules of the running kernel are missing, as after an update. Restart the computer.</source>
        <translation>Die Module des laufenden Kernels fehlen, etwa nach einem Update. Starten Sie den Computer neu.</translation>
    </message>
    <message>
        <source>It needs the modules veth, bridge and sch_tbf, which this command loads (for a container, on its host):</source>
        <translation>Er braucht die Module veth, bridge und sch_tbf, die dieser Befehl lädt (bei einem Container auf dessen Host):</translation>
    </message>
</context>
<context>
    <name>ShortSimulation</name>
    <message>
        <source>workers from %1 to %2</source>
        <translation>Worker von %1 auf %2</translation>
    </message>
    <message>
        <source>buckets from %1 to %2</source>
        <translation>Buckets von %1 auf %2</translation>
    </message>
    <message>
        <source>steps from %1 to %2</source>
        <translation>Schritte von %1 auf %2</translation>
    </message>
    <message>
        <source>no planned faults or changes</source>
        <translation>keine geplanten Störungen oder Änderungen</translation>
    </message>
    <message>
        <source>The simulation was reduced to limit time and memory: %1.</source>
        <translation>Die Simulation wurde verkleinert, um Zeit und Speicher zu begrenzen: %1.</translation>
    </message>
    <message>
        <source>This changes the step time.</source>
        <translation>Das ändert die Schrittzeit.</translation>
    </message>
    <message>
        <source>The picture shows a smaller cluster, of %1.</source>
        <translation>Das Bild zeigt einen kleineren Cluster: %1.</translation>
    </message>
    <message>
        <source>The picture has fewer buckets.</source>
        <translation>Das Bild hat weniger Buckets.</translation>
    </message>
    <message>
        <source>timing only</source>
        <translation>nur Zeiten</translation>
    </message>
    <message>
        <source>The picture shows simulated steps.</source>
        <translation>Das Bild zeigt simulierte Schritte.</translation>
    </message>
</context>
<context>
    <name>Slider</name>
    <message>
        <source>a quorum of %1</source>
        <translation>Quorum %1</translation>
    </message>
    <message>
        <source>a period of %1</source>
        <translation>Periode %1</translation>
    </message>
    <message>
        <source>ZeRO stage %1</source>
        <translation>ZeRO-Stufe %1</translation>
    </message>
    <message>
        <source>a learning rate of %1</source>
        <translation>Lernrate %1</translation>
    </message>
    <message>
        <source>a local bandwidth of %1</source>
        <translation>lokaler Bandbreite %1</translation>
    </message>
    <message>
        <source>a latency of %1</source>
        <translation>Latenz %1</translation>
    </message>
    <message>
        <source>a slowdown of %1</source>
        <translation>Verlangsamung %1</translation>
    </message>
    <message>
        <source>batch size %1</source>
        <translation>Batchgröße %1</translation>
    </message>
    <message>
        <source>a sequence length of %1</source>
        <translation>Sequenzlänge %1</translation>
    </message>
    <message>
        <source>a gradient of %1</source>
        <translation>Gradientengröße %1</translation>
    </message>
    <message>
        <source>a compute time of %1</source>
        <translation>Rechenzeit %1</translation>
    </message>
    <message numerus="yes">
        <source>%n server(s)</source>
        <translation>
            <numerusform>%n Server</numerusform>
            <numerusform>%n Server</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n micro-batch(es)</source>
        <translation>
            <numerusform>%n Mikro-Batch</numerusform>
            <numerusform>%n Mikro-Batches</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n GPU(s) per node</source>
        <translation>
            <numerusform>%n GPU pro Knoten</numerusform>
            <numerusform>%n GPUs pro Knoten</numerusform>
        </translation>
    </message>
    <message>
        <source>a staleness bound of %1</source>
        <translation>Staleness-Schranke %1</translation>
    </message>
    <message>
        <source>All workers share one node.</source>
        <translation>Alle Worker teilen sich einen Knoten.</translation>
    </message>
    <message>
        <source>In addition: %1</source>
        <translation>Zusätzlich: %1</translation>
    </message>
    <message>
        <source>a top-k fraction of %1</source>
        <translation>Top-k-Anteil %1</translation>
    </message>
</context>
<context>
    <name>StageScene</name>
    <message>
        <source>reduce-scatter</source>
        <translation>Reduce-Scatter</translation>
    </message>
    <message>
        <source>allgather</source>
        <translation>Allgather</translation>
    </message>
    <message>
        <source>allreduce</source>
        <translation>Allreduce</translation>
    </message>
    <message>
        <source>partial sum</source>
        <translation>Teilsumme</translation>
    </message>
    <message>
        <source>complete sum</source>
        <translation>fertige Summe</translation>
    </message>
    <message>
        <source>message</source>
        <translation>Nachricht</translation>
    </message>
    <message>
        <source>stored</source>
        <translation>gespeichert</translation>
    </message>
    <message>
        <source>Micro-batches over the time of one step</source>
        <translation>Mikro-Batches im Verlauf eines Schritts</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Zeit</translation>
    </message>
    <message>
        <source>activations</source>
        <translation>Aktivierungen</translation>
    </message>
    <message>
        <source>their gradients</source>
        <translation>ihre Gradienten</translation>
    </message>
    <message>
        <source>Each row shows the first worker of a stage.</source>
        <translation>Jede Zeile zeigt den ersten Worker einer Stufe.</translation>
    </message>
    <message>
        <source>Underlined: every second virtual stage.</source>
        <translation>Unterstrichen: jede zweite virtuelle Stufe.</translation>
    </message>
    <message>
        <source>Weights</source>
        <translation>Gewichte</translation>
    </message>
    <message>
        <source>Gradients</source>
        <translation>Gradienten</translation>
    </message>
    <message>
        <source>Optimizer state</source>
        <translation>Optimiererzustand</translation>
    </message>
    <message>
        <source>Optimizer</source>
        <translation>Optimierer</translation>
    </message>
    <message>
        <source>plain SGD has no state to shard</source>
        <translation>einfaches SGD hat keinen Zustand</translation>
    </message>
    <message>
        <source>own shard</source>
        <translation>eigener Shard</translation>
    </message>
    <message>
        <source>received</source>
        <translation>empfangen</translation>
    </message>
    <message>
        <source>unsharded</source>
        <translation>ohne Sharding</translation>
    </message>
    <message>
        <source>Columns are shards.</source>
        <translation>Spalten sind Shards.</translation>
    </message>
    <message>
        <source>Rows are layers, columns are shards.</source>
        <translation>Zeilen: Schichten. Spalten: Shards.</translation>
    </message>
    <message>
        <source>Rows are groups of layers, columns are shards.</source>
        <translation>Zeilen: Schichtgruppen. Spalten: Shards.</translation>
    </message>
    <message>
        <source>Weights and gradients stay whole.</source>
        <translation>Gewichte und Gradienten bleiben ganz.</translation>
    </message>
    <message>
        <source>Weights stay whole.</source>
        <translation>Gewichte bleiben ganz.</translation>
    </message>
    <message>
        <source>Weights are gathered, used and freed.</source>
        <translation>Gewichte werden gesammelt, benutzt und freigegeben.</translation>
    </message>
    <message>
        <source>weights</source>
        <translation>Gewichte</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 von %2</translation>
    </message>
    <message>
        <source>Layer %1</source>
        <translation>Schicht %1</translation>
    </message>
    <message>
        <source>Activations</source>
        <translation>Aktivierungen</translation>
    </message>
    <message>
        <source>Input gradient</source>
        <translation>Gradient</translation>
    </message>
    <message>
        <source>not needed</source>
        <translation>nicht nötig</translation>
    </message>
    <message>
        <source>by columns</source>
        <translation>nach Spalten</translation>
    </message>
    <message>
        <source>by rows</source>
        <translation>nach Zeilen</translation>
    </message>
    <message>
        <source>own weights</source>
        <translation>eigene Gewichte</translation>
    </message>
    <message>
        <source>Each worker computes one term of the result. The allreduce sums the %1 terms.</source>
        <translation>Jeder Worker berechnet einen Summanden. Das Allreduce addiert die %1 Summanden.</translation>
    </message>
    <message>
        <source>The allreduce sums one term per worker.</source>
        <translation>Allreduce: ein Summand je Worker.</translation>
    </message>
    <message>
        <source>between replicas</source>
        <translation>zwischen Replikaten</translation>
    </message>
    <message>
        <source>Left: the transformer block that W0 works on. Right: all GPUs.</source>
        <translation>Links: der Transformer-Block, an dem W0 arbeitet. Rechts: alle GPUs.</translation>
    </message>
    <message>
        <source>Left: the block of W0. Right: all GPUs.</source>
        <translation>Links: Block von W0. Rechts: alle GPUs.</translation>
    </message>
    <message>
        <source>Attention</source>
        <translation>Attention</translation>
    </message>
    <message>
        <source>MLP</source>
        <translation>MLP</translation>
    </message>
    <message>
        <source>1/%1 of the heads</source>
        <translation>1/%1 der Köpfe</translation>
    </message>
    <message>
        <source>1/%1 of the units</source>
        <translation>1/%1 der Einheiten</translation>
    </message>
    <message>
        <source>%1, %2 GPUs</source>
        <translation>%1, %2 GPUs</translation>
    </message>
    <message>
        <source>%1 tokens/s, MFU %2</source>
        <translation>%1 Token/s, MFU %2</translation>
    </message>
    <message>
        <source>Underlined: every second virtual stage. Each one stores its own micro-batches.</source>
        <translation>Unterstrichen: jede zweite virtuelle Stufe. Jede speichert eigene Mikro-Batches.</translation>
    </message>
    <message>
        <source>The mark follows one of the chunks.</source>
        <translation>Die Marke folgt einem der Chunks.</translation>
    </message>
    <message>
        <source>start</source>
        <translation>Anfang</translation>
    </message>
    <message>
        <source>hop %1</source>
        <translation>Hop %1</translation>
    </message>
    <message>
        <source>%1 chunks</source>
        <translation>%1 Chunks</translation>
    </message>
    <message>
        <source>the gradient of %1, which is sent whole</source>
        <translation>der Gradient von %1, der ganz gesendet wird</translation>
    </message>
    <message>
        <source>the latest bucket, in %1</source>
        <translation>der neueste Bucket: %1</translation>
    </message>
    <message>
        <source>the gradient, in %1 of %2</source>
        <translation>der Gradient: %1 zu %2</translation>
    </message>
    <message>
        <source>Number: gradients summed. Frame: one message.</source>
        <translation>Zahl: summierte Gradienten. Rahmen: eine Nachricht.</translation>
    </message>
    <message>
        <source>Number: gradients summed.</source>
        <translation>Zahl: summierte Gradienten.</translation>
    </message>
    <message>
        <source>Frame: one message.</source>
        <translation>Rahmen: eine Nachricht.</translation>
    </message>
    <message>
        <source>Crosses it per step, each way:</source>
        <translation>Pro Schritt und Richtung darüber:</translation>
    </message>
    <message>
        <source>Per step, each way:</source>
        <translation>Pro Schritt und Richtung:</translation>
    </message>
    <message>
        <source>%1 in a ring</source>
        <translation>%1 im Ring</translation>
    </message>
    <message>
        <source>%1 between nodes</source>
        <translation>%1 zwischen den Knoten</translation>
    </message>
    <message>
        <source>%1 between racks</source>
        <translation>%1 zwischen den Racks</translation>
    </message>
    <message>
        <source>gradients</source>
        <translation>Gradienten</translation>
    </message>
    <message>
        <source>optimizer</source>
        <translation>Optimierer</translation>
    </message>
    <message>
        <source>%1 of the model each</source>
        <translation>je %1 des Modells</translation>
    </message>
    <message>
        <source>%1 each</source>
        <translation>je %1</translation>
    </message>
    <message>
        <source>1 GPU</source>
        <translation>1 GPU</translation>
    </message>
    <message>
        <source>%1 full copies</source>
        <translation>%1 ganze Kopien</translation>
    </message>
    <message>
        <source>optimizer sharded</source>
        <translation>Optimierer verteilt</translation>
    </message>
    <message>
        <source>optimizer and gradients sharded</source>
        <translation>Optimierer und Gradienten verteilt</translation>
    </message>
    <message>
        <source>weights whole</source>
        <translation>Gewichte ganz</translation>
    </message>
    <message>
        <source>What each GPU holds</source>
        <translation>Was jede GPU speichert</translation>
    </message>
    <message>
        <source>%1: too much</source>
        <translation>%1: zu viel</translation>
    </message>
    <message>
        <source>This setup</source>
        <translation>Dieses Setup</translation>
    </message>
    <message>
        <source>Baseline</source>
        <translation>Vergleichsbasis</translation>
    </message>
    <message>
        <source>capacity</source>
        <translation>Kapazität</translation>
    </message>
    <message>
        <source>limit</source>
        <translation>Grenze</translation>
    </message>
    <message>
        <source>%1 (%2) needs %3 per GPU.</source>
        <translation>%1 (%2) braucht %3 pro GPU.</translation>
    </message>
    <message>
        <source>With Adam in mixed precision, and without activations.</source>
        <translation>Mit Adam in gemischter Genauigkeit, ohne Aktivierungen.</translation>
    </message>
    <message>
        <source>Peak memory with fused kernels.</source>
        <translation>Spitzenbedarf mit fusionierten Kerneln.</translation>
    </message>
    <message>
        <source>The weights, as W0 has them</source>
        <translation>Die Gewichte, wie W0 sie hat</translation>
    </message>
    <message>
        <source>The weights on W0</source>
        <translation>Die Gewichte auf W0</translation>
    </message>
    <message>
        <source>%1 layers, from the top</source>
        <translation>%1 Schichten, von oben</translation>
    </message>
    <message>
        <source>keeps all of them</source>
        <translation>behält alle</translation>
    </message>
    <message>
        <source>keeps 1/%1 of them</source>
        <translation>behält 1/%1 davon</translation>
    </message>
    <message>
        <source>in use</source>
        <translation>in Gebrauch</translation>
    </message>
    <message>
        <source>gathered from %1 GPUs, used, freed</source>
        <translation>von %1 GPUs geholt, benutzt, freigegeben</translation>
    </message>
    <message>
        <source>gathered, used, freed</source>
        <translation>geholt, benutzt, freigegeben</translation>
    </message>
    <message>
        <source>gathered</source>
        <translation>geholt</translation>
    </message>
    <message>
        <source>Peak memory with fused kernels. A column is one GPU.</source>
        <translation>Spitzenbedarf mit fusionierten Kerneln. Eine Säule ist eine GPU.</translation>
    </message>
    <message>
        <source>up to %1</source>
        <translation>bis zu %1</translation>
    </message>
</context>
<context>
    <name>StageText</name>
    <message>
        <source>computing</source>
        <translation>rechnet</translation>
    </message>
    <message>
        <source>sending</source>
        <translation>sendet</translation>
    </message>
    <message>
        <source>updating</source>
        <translation>aktualisiert</translation>
    </message>
    <message>
        <source>finished</source>
        <translation>zu Ende</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>wartet</translation>
    </message>
    <message>
        <source>%1 % of time</source>
        <translation>%1 % der Zeit</translation>
    </message>
    <message>
        <source>slow</source>
        <translation>langsam</translation>
    </message>
    <message>
        <source>%1/s</source>
        <translation>%1/s</translation>
    </message>
    <message>
        <source>complete</source>
        <translation>vollständig</translation>
    </message>
    <message>
        <source>reduce-scatter</source>
        <translation>Reduce-Scatter</translation>
    </message>
    <message>
        <source>allgather</source>
        <translation>Allgather</translation>
    </message>
    <message>
        <source>push, %1 of %2 gradients at the servers</source>
        <translation>Push, %1 von %2 Gradienten bei den Servern</translation>
    </message>
    <message>
        <source>update</source>
        <translation>Update</translation>
    </message>
    <message>
        <source>each worker sends</source>
        <translation>Worker sendet</translation>
    </message>
    <message>
        <source>Now: %1</source>
        <translation>Jetzt: %1</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1 an %2</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>last</source>
        <translation>Letzter</translation>
    </message>
    <message>
        <source>ready</source>
        <translation>bereit</translation>
    </message>
    <message>
        <source>%1, 1 worker</source>
        <translation>%1, 1 Worker</translation>
    </message>
    <message>
        <source>%1, %2 workers</source>
        <translation>%1, %2 Worker</translation>
    </message>
    <message>
        <source>%1 workers</source>
        <translation>%1 Worker</translation>
    </message>
    <message>
        <source>to %1 servers</source>
        <translation>an %1 Server</translation>
    </message>
    <message>
        <source>to %1</source>
        <translation>an %1</translation>
    </message>
    <message>
        <source>sum of %1</source>
        <translation>Σ von %1</translation>
    </message>
    <message>
        <source>sum of all %1</source>
        <translation>Σ aller %1</translation>
    </message>
    <message>
        <source>sending %1</source>
        <translation>sendet %1</translation>
    </message>
    <message>
        <source>for weights</source>
        <translation>auf Gewichte</translation>
    </message>
    <message>
        <source>receiving %1</source>
        <translation>erhält %1</translation>
    </message>
    <message>
        <source>from %1</source>
        <translation>von %1</translation>
    </message>
    <message>
        <source>receiving</source>
        <translation>empfängt</translation>
    </message>
    <message>
        <source>%1 at once</source>
        <translation>%1 zugleich</translation>
    </message>
    <message>
        <source>step done</source>
        <translation>fertig</translation>
    </message>
    <message>
        <source>for %1</source>
        <translation>auf %1</translation>
    </message>
    <message>
        <source>%1 arriving</source>
        <translation>%1 kommt an</translation>
    </message>
    <message>
        <source>with the mean</source>
        <translation>mit dem Mittel</translation>
    </message>
    <message>
        <source>next step</source>
        <translation>Folgeschritt</translation>
    </message>
    <message>
        <source>%1 %</source>
        <translation>%1 %</translation>
    </message>
    <message>
        <source>finishing</source>
        <translation>schließt ab</translation>
    </message>
    <message>
        <source>its weights</source>
        <translation>die Gewichte</translation>
    </message>
    <message>
        <source>worker %1</source>
        <translation>Worker %1</translation>
    </message>
    <message>
        <source>server %1</source>
        <translation>Server %1</translation>
    </message>
    <message>
        <source>round %L1</source>
        <translation>Runde %L1</translation>
    </message>
    <message>
        <source>Timeline</source>
        <translation>Zeitleiste</translation>
    </message>
    <message>
        <source>for the slowest</source>
        <translation>auf den Letzten</translation>
    </message>
    <message>
        <source>one gradient</source>
        <translation>ein Gradient</translation>
    </message>
    <message>
        <source>bucket %1 of %2, %3</source>
        <translation>Bucket %1 von %2, %3</translation>
    </message>
    <message>
        <source>killed</source>
        <translation>beendet</translation>
    </message>
    <message>
        <source>frozen</source>
        <translation>eingefroren</translation>
    </message>
    <message>
        <source>%1 (ends this run)</source>
        <translation>%1 (beendet diesen Lauf)</translation>
    </message>
    <message>
        <source>Freeze</source>
        <translation>Einfrieren</translation>
    </message>
    <message>
        <source>Resume</source>
        <translation>Fortsetzen</translation>
    </message>
    <message>
        <source>Kill</source>
        <translation>Beenden</translation>
    </message>
    <message>
        <source>Drop the next message</source>
        <translation>Nächste Nachricht verwerfen</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1 (%2)</translation>
    </message>
    <message>
        <source>The link between %1 and %2 is cut.</source>
        <translation>Der Link zwischen %1 und %2 ist getrennt.</translation>
    </message>
    <message>
        <source>the busiest worker sends</source>
        <translation>der meistbeschäftigte Worker sendet</translation>
    </message>
    <message>
        <source>epoch %1</source>
        <translation>Epoche %1</translation>
    </message>
    <message>
        <source>dead</source>
        <translation>tot</translation>
    </message>
    <message>
        <source>nothing</source>
        <translation>nichts</translation>
    </message>
    <message>
        <source>fresh</source>
        <translation>frisch</translation>
    </message>
    <message>
        <source>too late</source>
        <translation>zu spät</translation>
    </message>
    <message>
        <source>next round</source>
        <translation>nächste Runde</translation>
    </message>
    <message>
        <source>%1, late</source>
        <translation>%1, zu spät</translation>
    </message>
    <message>
        <source>waits for all</source>
        <translation>wartet auf alle</translation>
    </message>
    <message>
        <source>waits for %1</source>
        <translation>wartet auf %1</translation>
    </message>
    <message>
        <source>begins as soon as one worker is ready</source>
        <translation>beginnt, sobald ein Worker fertig ist</translation>
    </message>
    <message>
        <source>a synchronous run ends when a worker dies</source>
        <translation>ein synchroner Lauf endet, wenn ein Worker stirbt</translation>
    </message>
    <message>
        <source>Restart</source>
        <translation>Neu starten</translation>
    </message>
    <message>
        <source>Restart (with the others&apos; weights)</source>
        <translation>Neu starten (mit den Gewichten der anderen)</translation>
    </message>
    <message>
        <source>late</source>
        <translation>zu spät</translation>
    </message>
    <message>
        <source>Message from %1 to %2, %3</source>
        <translation>Nachricht von %1 an %2, %3</translation>
    </message>
    <message>
        <source>gradient</source>
        <translation>Gradient</translation>
    </message>
    <message>
        <source>layer %1</source>
        <translation>Schicht %1</translation>
    </message>
    <message>
        <source>unit %1</source>
        <translation>Einheit %1</translation>
    </message>
    <message>
        <source>forward</source>
        <translation>vorwärts</translation>
    </message>
    <message>
        <source>backward</source>
        <translation>rückwärts</translation>
    </message>
    <message>
        <source>%1 through %2</source>
        <translation>%1 durch %2</translation>
    </message>
    <message>
        <source>weights</source>
        <translation>Gewichte</translation>
    </message>
    <message>
        <source>phase 3 of 3</source>
        <translation>Phase 3 von 3</translation>
    </message>
    <message>
        <source>phase 2 of 3</source>
        <translation>Phase 2 von 3</translation>
    </message>
    <message>
        <source>phase 1 of 3</source>
        <translation>Phase 1 von 3</translation>
    </message>
    <message>
        <source>Rack %1</source>
        <translation>Rack %1</translation>
    </message>
    <message>
        <source>First half of the gradient</source>
        <translation>Erste Hälfte des Gradienten</translation>
    </message>
    <message>
        <source>Second half of the gradient</source>
        <translation>Zweite Hälfte des Gradienten</translation>
    </message>
    <message>
        <source>next step: %1</source>
        <translation>nächster Schritt: %1</translation>
    </message>
    <message>
        <source>%1 on %2</source>
        <comment>a node, its machine</comment>
        <translation>%1 auf %2</translation>
    </message>
    <message>
        <source>late: %1 was first</source>
        <translation>spät: %1 war zuerst</translation>
    </message>
    <message>
        <source>Late because %1 started the round first</source>
        <translation>Zu spät, weil %1 die Runde zuerst begann</translation>
    </message>
    <message>
        <source>started %1 later</source>
        <translation>Start %1 später</translation>
    </message>
    <message>
        <source>took %1 longer</source>
        <translation>%1 langsamer</translation>
    </message>
    <message>
        <source>message</source>
        <translation>Nachricht</translation>
    </message>
    <message>
        <source>rejoined</source>
        <translation>zurück</translation>
    </message>
    <message>
        <source>staleness %1</source>
        <translation>Staleness %1</translation>
    </message>
    <message>
        <source>initiator</source>
        <translation>Initiator</translation>
    </message>
    <message>
        <source>pending: %1</source>
        <translation>offen: %1</translation>
    </message>
    <message>
        <source>sent: %1</source>
        <translation>gesendet: %1</translation>
    </message>
    <message>
        <source>%1 is ready and triggers the allreduce</source>
        <translation>%1 ist fertig und löst das Allreduce aus</translation>
    </message>
    <message>
        <source>allreduce complete</source>
        <translation>Allreduce abgeschlossen</translation>
    </message>
    <message>
        <source>reducing</source>
        <translation>reduziert</translation>
    </message>
    <message>
        <source>memory: %1 × model size</source>
        <translation>Speicher: %1 × Modellgröße</translation>
    </message>
    <message>
        <source>dropped: %1 × gradient norm</source>
        <translation>verworfen: %1 × Gradientennorm</translation>
    </message>
    <message>
        <source>residual: %1 × gradient norm</source>
        <translation>Residuum: %1 × Gradientennorm</translation>
    </message>
    <message>
        <source>ring hop %1 of %2</source>
        <translation>Ring-Hop %1 von %2</translation>
    </message>
    <message>
        <source>%1, hop %2 of %3</source>
        <translation>%1, Hop %2 von %3</translation>
    </message>
    <message>
        <source>%1 of %2 chunks</source>
        <translation>%1 von %2 Chunks</translation>
    </message>
    <message>
        <source>reduce-scatter, %1 of %2 chunks received</source>
        <translation>Reduce-Scatter, %1 von %2 Chunks erhalten</translation>
    </message>
    <message>
        <source>%1 of %2 sums</source>
        <translation>%1 von %2 Summen</translation>
    </message>
    <message>
        <source>allgather, %1 of %2 sums received</source>
        <translation>Allgather, %1 von %2 Summen erhalten</translation>
    </message>
    <message>
        <source>delivered</source>
        <translation>zugestellt</translation>
    </message>
    <message>
        <source>being reduced</source>
        <translation>wird reduziert</translation>
    </message>
    <message>
        <source>being broadcast</source>
        <translation>wird verteilt</translation>
    </message>
    <message>
        <source>being reduced and broadcast</source>
        <translation>wird reduziert und verteilt</translation>
    </message>
    <message>
        <source>%1 of %2 chunks sent</source>
        <translation>%1 von %2 Chunks verteilt</translation>
    </message>
    <message>
        <source>phase 3 of 3: allgather within each rack</source>
        <translation>Phase 3 von 3: Allgather in jedem Rack</translation>
    </message>
    <message>
        <source>phase 2 of 3: allreduce of each chunk across racks</source>
        <translation>Phase 2 von 3: Allreduce jedes Chunks zwischen den Racks</translation>
    </message>
    <message>
        <source>phase 1 of 3: reduce-scatter within each rack</source>
        <translation>Phase 1 von 3: Reduce-Scatter in jedem Rack</translation>
    </message>
    <message>
        <source>local step, no communication</source>
        <translation>lokaler Schritt, keine Kommunikation</translation>
    </message>
    <message>
        <source>averaging weights, %1</source>
        <translation>Gewichte mitteln, %1</translation>
    </message>
    <message>
        <source>%1 of %2 received</source>
        <translation>%1 von %2 erhalten</translation>
    </message>
    <message>
        <source>gossip, %1 of %2 models received</source>
        <translation>Gossip, %1 von %2 Modellen erhalten</translation>
    </message>
    <message>
        <source>%1 of %2 gradients</source>
        <translation>%1 von %2 Gradienten</translation>
    </message>
    <message>
        <source>exchange, %1 of %2 gradients received</source>
        <translation>Austausch, %1 von %2 Gradienten erhalten</translation>
    </message>
    <message>
        <source>hop %1 of %2</source>
        <translation>Hop %1 von %2</translation>
    </message>
    <message>
        <source>allgather of all workers&apos; gradients, %1</source>
        <translation>Allgather aller Gradienten, %1</translation>
    </message>
    <message>
        <source>%1 of %2 pushes</source>
        <translation>%1 von %2 Pushes</translation>
    </message>
    <message>
        <source>%1 of %2 pulls</source>
        <translation>%1 von %2 Pulls</translation>
    </message>
    <message>
        <source>%1 in transit</source>
        <translation>%1 unterwegs</translation>
    </message>
    <message>
        <source>%1, allgather of %2 weights</source>
        <translation>%1, Allgather der Gewichte von %2</translation>
    </message>
    <message>
        <source>%1, reduce-scatter of %2 gradients</source>
        <translation>%1, Reduce-Scatter der Gradienten von %2</translation>
    </message>
    <message>
        <source>own chunk</source>
        <translation>eigener Chunk</translation>
    </message>
    <message>
        <source>%1 % of full size</source>
        <translation>%1 % der Größe</translation>
    </message>
    <message>
        <source>local step</source>
        <translation>nur lokal</translation>
    </message>
    <message>
        <source>got %1 of %2</source>
        <translation>%1 von %2 da</translation>
    </message>
    <message>
        <source>previous step</source>
        <translation>vorigen Schritt</translation>
    </message>
    <message>
        <source>step %L1</source>
        <translation>Schritt %L1</translation>
    </message>
    <message>
        <source>%1 %2 per step</source>
        <translation>%1 %2 pro Schritt</translation>
    </message>
    <message>
        <source>dropped</source>
        <translation>verworfen</translation>
    </message>
    <message>
        <source>residual</source>
        <translation>Residuum</translation>
    </message>
    <message>
        <source>Kill (the others continue without it)</source>
        <translation>Beenden (die anderen machen ohne ihn weiter)</translation>
    </message>
    <message>
        <source>the server&apos;s weights would be lost</source>
        <translation>die Gewichte des Servers gingen verloren</translation>
    </message>
    <message>
        <source>this run is configured to stop when a worker dies</source>
        <translation>dieser Lauf endet laut Szenario beim Ausfall eines Workers</translation>
    </message>
    <message>
        <source>Kill and restart (with the others&apos; weights)</source>
        <translation>Beenden und neu starten (mit den Gewichten der anderen)</translation>
    </message>
    <message>
        <source>Inject NaN gradient</source>
        <translation>NaN-Gradient einschleusen</translation>
    </message>
    <message>
        <source>process has exited</source>
        <translation>Prozess ist beendet</translation>
    </message>
    <message>
        <source>Reconnect</source>
        <translation>Wieder verbinden</translation>
    </message>
    <message>
        <source>Drop this message in the next step</source>
        <translation>Diese Nachricht im nächsten Schritt verwerfen</translation>
    </message>
    <message>
        <source>Rerun %1 without this message</source>
        <translation>%1 ohne diese Nachricht wiederholen</translation>
    </message>
    <message>
        <source>Compute slowdown factor</source>
        <translation>Verlangsamungsfaktor</translation>
    </message>
    <message>
        <source>Custom slowdown …</source>
        <translation>Eigener Faktor …</translation>
    </message>
    <message>
        <source>Compute time in this step: %1</source>
        <translation>Rechenzeit in diesem Schritt: %1</translation>
    </message>
    <message>
        <source>Last to arrive, %1 after the previous worker</source>
        <translation>Letzter, %1 nach dem Vorletzten</translation>
    </message>
    <message>
        <source>%1, %2, transfer %3 % complete</source>
        <translation>%1, %2, zu %3 % übertragen</translation>
    </message>
    <message>
        <source>per step, %1 × gradient size</source>
        <translation>pro Schritt, %1 × Gradient</translation>
    </message>
    <message>
        <source>the busiest server receives</source>
        <translation>meistbelasteter Server empfängt</translation>
    </message>
    <message>
        <source>each server receives</source>
        <translation>Server empfängt</translation>
    </message>
    <message>
        <source>This step: sends %1, receives %2</source>
        <translation>Dieser Schritt: sendet %1, empfängt %2</translation>
    </message>
    <message>
        <source>Recent steps: %1 % compute, %2 % send, %3 % update, %4 % wait</source>
        <translation>Letzte Schritte: %1 % Rechnen, %2 % Senden, %3 % Update, %4 % Warten</translation>
    </message>
    <message>
        <source>%1 in transit from %2 to %3.</source>
        <translation>%1 unterwegs von %2 an %3.</translation>
    </message>
    <message>
        <source>%1 in rack</source>
        <translation>im Rack %1</translation>
    </message>
    <message>
        <source>one link per rack</source>
        <translation>ein Link pro Rack</translation>
    </message>
    <message>
        <source>one link per worker</source>
        <translation>ein Link pro Worker</translation>
    </message>
    <message>
        <source>cut link</source>
        <translation>getrennter Link</translation>
    </message>
    <message>
        <source>Late because this worker was still in an earlier round</source>
        <translation>Zu spät, weil dieser Worker noch in einer früheren Runde war</translation>
    </message>
    <message>
        <source>pull, %1 of %2 weight messages delivered</source>
        <translation>Pull, %1 von %2 Nachrichten zugestellt</translation>
    </message>
    <message>
        <source>What if this worker were not slow?</source>
        <translation>Was, wenn dieser Worker nicht langsam wäre?</translation>
    </message>
    <message>
        <source>Messages queued at this node&apos;s network interface: %1</source>
        <translation>Nachrichten in der Warteschlange der Netzwerkkarte: %1</translation>
    </message>
    <message>
        <source>Sends %1/s; messages so far: %L2</source>
        <translation>Sendet %1/s; %L2 Nachrichten seit Beginn des Laufs</translation>
    </message>
    <message>
        <source>this round waits for all workers; ready: %1 of %2</source>
        <translation>volle Runde, wartet auf alle Worker; fertig: %1 von %2</translation>
    </message>
    <message>
        <source>begins when %1 of %2 are ready (%3 so far)</source>
        <translation>beginnt, wenn %1 von %2 fertig sind; fertig: %3</translation>
    </message>
    <message>
        <source>begins when a randomly chosen worker is ready</source>
        <translation>beginnt, wenn der zufällige Initiator fertig ist</translation>
    </message>
    <message>
        <source>begins when initiator %1 is ready (%2 of %3 ready)</source>
        <translation>beginnt, wenn Initiator %1 fertig ist; fertig: %2 von %3</translation>
    </message>
    <message>
        <source>Late because %1 already had a gradient from an earlier round and started this round without computing a new one</source>
        <translation>Verspätet, weil %1 noch einen Gradienten aus einer früheren Runde hatte und diese Runde startete, ohne einen neuen zu berechnen</translation>
    </message>
    <message>
        <source>Late because this worker started computing %1 later than %2</source>
        <translation>Zu spät, weil er %1 später als %2 zu rechnen begann</translation>
    </message>
    <message>
        <source>Late because this worker took %1 longer than %2 to compute its gradient</source>
        <translation>Zu spät, weil sein Gradient %1 länger dauerte als der von %2</translation>
    </message>
    <message>
        <source>per step (uncompressed: %1)</source>
        <translation>pro Schritt, unkomprimiert %1</translation>
    </message>
    <message>
        <source>Straggler: takes %1 × as long to compute as the median worker</source>
        <translation>Straggler: rechnet %1-mal so lange wie der Median der Worker</translation>
    </message>
    <message>
        <source>Messages in this step: %1 (%2 in total)</source>
        <translation>Nachrichten in diesem Schritt: %1, insgesamt %2</translation>
    </message>
    <message>
        <source>This worker arrived last in most of the recent steps</source>
        <translation>War zuletzt in den meisten Schritten Letzter</translation>
    </message>
    <message>
        <source>trigger</source>
        <translation>Auslöser</translation>
    </message>
    <message>
        <source>late: prior round</source>
        <translation>spät: Vorrunde</translation>
    </message>
    <message>
        <source>both gradient halves %1</source>
        <translation>jede Gradientenhälfte %1</translation>
    </message>
    <message>
        <source>first half of the gradient %1, second half %2</source>
        <translation>erste Gradientenhälfte %1, zweite Hälfte %2</translation>
    </message>
    <message>
        <source>partial allreduce</source>
        <translation>partielles Allreduce</translation>
    </message>
    <message>
        <source>%1 through %2; allreduce: %3 complete</source>
        <translation>%1 durch %2; Allreduce: %3 fertig</translation>
    </message>
    <message>
        <source>asking</source>
        <translation>fragt an</translation>
    </message>
    <message>
        <source>, gradients summed: %1</source>
        <translation>, summierte Gradienten: %1</translation>
    </message>
    <message>
        <source>%1 workers share a rack&apos;s link: %2 each</source>
        <translation>%1 Worker pro Rack-Link: je %2</translation>
    </message>
    <message>
        <source>since t = %1</source>
        <translation>seit t = %1</translation>
    </message>
    <message>
        <source>Kill (ends this run; see More &gt; If a worker dies)</source>
        <translation>Beenden (beendet den Lauf; siehe Mehr &gt; Wenn ein Worker ausfällt)</translation>
    </message>
    <message>
        <source>allreduce, %1 of %2 messages received</source>
        <translation>Allreduce, %1 von %2 Nachrichten empfangen</translation>
    </message>
    <message>
        <source>all layers</source>
        <translation>alle Schichten</translation>
    </message>
    <message>
        <source>input gradient</source>
        <translation>Eingabegradient</translation>
    </message>
    <message>
        <source>weight gradient</source>
        <translation>Gewichtsgradient</translation>
    </message>
    <message>
        <source>allgather of the updated weights, %1</source>
        <translation>Allgather der aktualisierten Gewichte, %1</translation>
    </message>
    <message>
        <source>reduce-scatter of the gradients, %1</source>
        <translation>Reduce-Scatter der Gradienten, %1</translation>
    </message>
    <message>
        <source>tensor allreduce</source>
        <translation>Tensor-Allreduce</translation>
    </message>
    <message>
        <source>micro-batch %1</source>
        <translation>Mikro-Batch %1</translation>
    </message>
    <message>
        <source>pipeline bubble</source>
        <translation>Pipeline-Blase</translation>
    </message>
    <message>
        <source>backward passes</source>
        <translation>Rückwärtsdurchläufe</translation>
    </message>
    <message>
        <source>forward passes</source>
        <translation>Vorwärtsdurchläufe</translation>
    </message>
    <message>
        <source>warm-up</source>
        <translation>Anlaufphase</translation>
    </message>
    <message>
        <source>steady state</source>
        <translation>stationäre Phase</translation>
    </message>
    <message>
        <source>cool-down</source>
        <translation>Auslaufphase</translation>
    </message>
    <message>
        <source>%1, tensor allreduce after %2</source>
        <translation>%1, Tensor-Allreduce nach %2</translation>
    </message>
    <message>
        <source>replica allreduce</source>
        <translation>Replikat-Allreduce</translation>
    </message>
    <message>
        <source>gradient allreduce among the replicas</source>
        <translation>Gradienten-Allreduce zwischen den Replikaten</translation>
    </message>
    <message>
        <source>%1 of %2 stages busy</source>
        <translation>%1 von %2 Stufen beschäftigt</translation>
    </message>
    <message>
        <source>layers %1</source>
        <translation>Schichten %1</translation>
    </message>
    <message>
        <source>stage %1: %2</source>
        <translation>Stufe %1: %2</translation>
    </message>
    <message>
        <source>%1, slice %2/%3</source>
        <translation>%1, Teil %2/%3</translation>
    </message>
    <message>
        <source>Replica %1, stage %2, tensor rank %3: %4 parameters of %5</source>
        <translation>Replikat %1, Stufe %2, Tensor-Rang %3: %4 Parameter (%5)</translation>
    </message>
    <message>
        <source>%1 replicas</source>
        <translation>%1 Replikate</translation>
    </message>
    <message>
        <source>%1 stages</source>
        <translation>%1 Stufen</translation>
    </message>
    <message>
        <source>%1 tensor ranks</source>
        <translation>%1 Tensor-Ränge</translation>
    </message>
    <message>
        <source>%1 replicas of the unsplit model</source>
        <translation>%1 Replikate des ungeteilten Modells</translation>
    </message>
    <message>
        <source>one worker with the whole model</source>
        <translation>ein Worker mit dem ganzen Modell</translation>
    </message>
    <message>
        <source>%1 virtual stages per worker</source>
        <translation>%1 virtuelle Stufen pro Worker</translation>
    </message>
    <message>
        <source>%1 micro-batches</source>
        <translation>%1 Mikro-Batches</translation>
    </message>
    <message>
        <source>Replica %1</source>
        <translation>Replikat %1</translation>
    </message>
    <message>
        <source>%1 stored</source>
        <translation>%1 gespeichert</translation>
    </message>
    <message>
        <source>between racks</source>
        <translation>zwischen Racks</translation>
    </message>
    <message>
        <source>per step</source>
        <translation>pro Schritt</translation>
    </message>
    <message>
        <source>Stored micro-batches: %1 (%2 of activations)</source>
        <translation>Gespeicherte Mikro-Batches: %1 (%2 Aktivierungen)</translation>
    </message>
    <message>
        <source>line %1</source>
        <translation>Zeile %1</translation>
    </message>
    <message>
        <source>send to %1</source>
        <translation>send an %1</translation>
    </message>
    <message>
        <source>recv from %1</source>
        <translation>recv von %1</translation>
    </message>
    <message>
        <source>forward, mb %1</source>
        <comment>mb: micro-batch index</comment>
        <translation>forward, MB %1</translation>
    </message>
    <message>
        <source>backward, mb %1</source>
        <comment>mb: micro-batch index</comment>
        <translation>backward, MB %1</translation>
    </message>
    <message>
        <source>returned</source>
        <translation>zurückgekehrt</translation>
    </message>
    <message>
        <source>error</source>
        <translation>Fehler</translation>
    </message>
    <message>
        <source>Python code, %1 of %2 messages received</source>
        <translation>Python-Code, %1 von %2 Nachrichten empfangen</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>gestoppt</translation>
    </message>
    <message>
        <source>Python error in %1</source>
        <translation>Python-Fehler in %1</translation>
    </message>
    <message>
        <source>Deadlock in %1: %2. Each arrow means &quot;waits for&quot;.</source>
        <translation>Deadlock in %1: %2. Jeder Pfeil bedeutet „wartet auf“.</translation>
    </message>
    <message>
        <source>message, with its tag</source>
        <translation>Nachricht mit ihrem Tag</translation>
    </message>
    <message>
        <source>chunk of a collective</source>
        <translation>Chunk einer kollektiven Operation</translation>
    </message>
    <message>
        <source>W%1 waits for W%2 on line %3</source>
        <translation>W%1 wartet in Zeile %3 auf W%2</translation>
    </message>
    <message>
        <source> (tag %1)</source>
        <translation> (Tag %1)</translation>
    </message>
    <message>
        <source>W%1 has already returned</source>
        <translation>W%1 ist bereits zurückgekehrt</translation>
    </message>
    <message>
        <source>Deadlock: %1.</source>
        <translation>Deadlock: %1.</translation>
    </message>
    <message>
        <source>phase 1 of 3: reduce-scatter within each node</source>
        <translation>Phase 1 von 3: Reduce-Scatter in jedem Knoten</translation>
    </message>
    <message>
        <source>phase 2 of 3: allreduce of each chunk across nodes</source>
        <translation>Phase 2 von 3: Allreduce jedes Chunks zwischen den Knoten</translation>
    </message>
    <message>
        <source>phase 3 of 3: allgather within each node</source>
        <translation>Phase 3 von 3: Allgather in jedem Knoten</translation>
    </message>
    <message>
        <source>as counted by the slowest worker; %1 computing, messages in transit: %2</source>
        <translation>Schritt des langsamsten Workers; rechnend: %1, Nachrichten unterwegs: %2</translation>
    </message>
    <message>
        <source>%1 in node</source>
        <translation>im Knoten %1</translation>
    </message>
    <message>
        <source>%1 workers share a node&apos;s link: %2 each</source>
        <translation>%1 Worker pro Knoten-Link: je %2</translation>
    </message>
    <message>
        <source>one link per node</source>
        <translation>ein Link pro Knoten</translation>
    </message>
    <message>
        <source>Node %1</source>
        <translation>Knoten %1</translation>
    </message>
    <message>
        <source>between nodes</source>
        <translation>zwischen Knoten</translation>
    </message>
    <message>
        <source>%1× slower</source>
        <translation>%1× langsamer</translation>
    </message>
    <message>
        <source>each worker sends its whole gradient to every other</source>
        <translation>jeder Worker sendet allen anderen seinen ganzen Gradienten</translation>
    </message>
    <message>
        <source>each worker collects and sums one chunk</source>
        <translation>jeder Worker sammelt und summiert einen Chunk</translation>
    </message>
    <message>
        <source>each worker sends its complete sum to all others</source>
        <translation>jeder Worker sendet allen anderen seine fertige Summe</translation>
    </message>
    <message>
        <source>partners swap their sums (%1)</source>
        <translation>Partner tauschen ihre Summen (%1)</translation>
    </message>
    <message>
        <source>each worker averages with its two neighbours only</source>
        <translation>jeder Worker mittelt nur mit seinen zwei Nachbarn</translation>
    </message>
    <message>
        <source>allreduce</source>
        <translation>Allreduce</translation>
    </message>
    <message>
        <source>bubble</source>
        <translation>Blase</translation>
    </message>
    <message>
        <source>each worker adds to a chunk and passes it on</source>
        <translation>jeder Worker addiert zu einem Chunk und reicht ihn weiter</translation>
    </message>
    <message>
        <source>the complete sums go round the ring</source>
        <translation>die fertigen Summen wandern durch den Ring</translation>
    </message>
    <message>
        <source>the workers average their weights</source>
        <translation>die Worker mitteln ihre Gewichte</translation>
    </message>
    <message>
        <source>all gradients must pass through the server&apos;s link</source>
        <translation>alle Gradienten müssen durch den Link des Servers</translation>
    </message>
    <message>
        <source>the server updates the weights</source>
        <translation>der Server aktualisiert die Gewichte</translation>
    </message>
    <message>
        <source>the server sends the new weights to each worker</source>
        <translation>der Server sendet jedem Worker die neuen Gewichte</translation>
    </message>
    <message>
        <source>in queue</source>
        <translation>im Stau</translation>
    </message>
    <message>
        <source>each worker steps at its own pace</source>
        <translation>jeder Worker arbeitet in seinem eigenen Tempo</translation>
    </message>
    <message>
        <source>all others wait for %1</source>
        <translation>alle anderen warten auf %1</translation>
    </message>
    <message>
        <source>%1 waits for %2</source>
        <translation>%1 wartet auf %2</translation>
    </message>
    <message>
        <source>%1 wait for %2</source>
        <translation>%1 warten auf %2</translation>
    </message>
    <message>
        <source>the worker computes its gradient</source>
        <translation>der Worker berechnet seinen Gradienten</translation>
    </message>
    <message>
        <source>the workers compute their gradients</source>
        <translation>die Worker berechnen ihre Gradienten</translation>
    </message>
    <message>
        <source>not yet</source>
        <translation>noch offen</translation>
    </message>
    <message>
        <source>1 round stale</source>
        <translation>1 Runde alt</translation>
    </message>
    <message>
        <source>skipped</source>
        <translation>ausgelassen</translation>
    </message>
    <message>
        <source>into the server, per step</source>
        <translation>zum Server, pro Schritt</translation>
    </message>
    <message>
        <source>per worker and step</source>
        <translation>pro Worker und Schritt</translation>
    </message>
    <message>
        <source>one worker&apos;s weights</source>
        <translation>Gewichte eines Workers</translation>
    </message>
    <message>
        <source>complete sum</source>
        <translation>fertige Summe</translation>
    </message>
    <message>
        <source>one step</source>
        <translation>ein Schritt</translation>
    </message>
    <message>
        <source>compressed gradient</source>
        <translation>komprimierter Gradient</translation>
    </message>
    <message>
        <source>the allreduce %1</source>
        <comment>begins when ...</comment>
        <translation>das Allreduce %1</translation>
    </message>
    <message>
        <source>each server collects its shard of the gradients</source>
        <translation>jeder Server sammelt seinen Shard der Gradienten</translation>
    </message>
    <message>
        <source>the servers update the weights</source>
        <translation>die Server aktualisieren die Gewichte</translation>
    </message>
    <message>
        <source>the servers send the new weights to each worker</source>
        <translation>die Server senden jedem Worker die neuen Gewichte</translation>
    </message>
    <message>
        <source>several workers wait for %1</source>
        <translation>mehrere Worker warten auf %1</translation>
    </message>
    <message>
        <source>The ranks&apos; calls do not match in %1</source>
        <translation>Die Aufrufe der Ränge passen in %1 nicht zusammen</translation>
    </message>
    <message>
        <source>forward pass</source>
        <translation>Vorwärtsdurchlauf</translation>
    </message>
    <message>
        <source>backward pass</source>
        <translation>Rückwärtsdurchlauf</translation>
    </message>
    <message>
        <source>optimizer step</source>
        <translation>Optimiererschritt</translation>
    </message>
    <message>
        <source>other computation</source>
        <translation>andere Berechnung</translation>
    </message>
    <message>
        <source>%1 during the %2</source>
        <comment>communication during computation</comment>
        <translation>%1 während: %2</translation>
    </message>
    <message>
        <source>deadlock: these waits never end</source>
        <translation>Deadlock: Dieses Warten endet nie</translation>
    </message>
    <message>
        <source>the code has failed</source>
        <translation>der Code ist fehlgeschlagen</translation>
    </message>
    <message>
        <source>ready to receive</source>
        <translation>empfangsbereit</translation>
    </message>
    <message>
        <source>recomputing</source>
        <translation>berechnet neu</translation>
    </message>
    <message>
        <source>gradient exchange</source>
        <translation>Gradientenaustausch</translation>
    </message>
    <message>
        <source>gradient exchange among the replicas</source>
        <translation>Gradientenaustausch zwischen den Replikaten</translation>
    </message>
    <message>
        <source>sending and receiving</source>
        <translation>sendet und empfängt</translation>
    </message>
    <message>
        <source>link busy %1 %</source>
        <translation>Link zu %1 % belegt</translation>
    </message>
    <message>
        <source>busy %1 %</source>
        <translation>%1 % belegt</translation>
    </message>
    <message>
        <source>%1, %2 steps per second of cluster time</source>
        <translation>%1, %2 Schritte pro Sekunde Clusterzeit</translation>
    </message>
    <message>
        <source>Recent steps: %1 % compute, %2 % send or receive, %3 % update, %4 % wait</source>
        <translation>Letzte Schritte: %1 % Rechnen, %2 % Senden oder Empfangen, %3 % Update, %4 % Warten</translation>
    </message>
    <message>
        <source>a command starts a new run</source>
        <translation>ein Befehl startet einen neuen Lauf</translation>
    </message>
    <message>
        <source>requires real processes</source>
        <translation>erfordert echte Prozesse</translation>
    </message>
    <message>
        <source>%1 (restarts the run)</source>
        <translation>%1 (startet den Lauf neu)</translation>
    </message>
    <message>
        <source>sending (server: also receiving)</source>
        <translation>sendet (Server: auch Empfang)</translation>
    </message>
    <message>
        <source>%1 of %2 layers</source>
        <translation>%1 von %2 Schichten</translation>
    </message>
    <message>
        <source>%1 through %2; push and pull: %3 complete</source>
        <translation>%1 durch %2; Push und Pull: %3 fertig</translation>
    </message>
    <message>
        <source>Replicas %1–%2</source>
        <translation>Replikate %1–%2</translation>
    </message>
    <message>
        <source>Stage</source>
        <translation>Stufe</translation>
    </message>
    <message>
        <source>Cut</source>
        <translation>Trennen</translation>
    </message>
    <message>
        <source>requires emulation</source>
        <translation>nur mit Emulation</translation>
    </message>
    <message>
        <source>overlapped sending</source>
        <translation>sendet überlappt</translation>
    </message>
    <message>
        <source>overlapped sending (1 worker in %1)</source>
        <translation>sendet überlappt (jeder %1. Worker)</translation>
    </message>
    <message>
        <source>AG allgather</source>
        <translation>AG Allgather</translation>
    </message>
    <message>
        <source>RS reduce-scatter</source>
        <translation>RS Reduce-Scatter</translation>
    </message>
    <message numerus="yes">
        <source>each worker sends to the one %n rank(s) ahead</source>
        <translation>
            <numerusform>jeder Worker sendet %n Rang weiter</numerusform>
            <numerusform>jeder Worker sendet %n Ränge weiter</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>for %n local step(s)</source>
        <translation>
            <numerusform>für %n lokalen Schritt</numerusform>
            <numerusform>für %n lokale Schritte</numerusform>
        </translation>
    </message>
    <message>
        <source>slow link</source>
        <translation>langsamer Link</translation>
    </message>
    <message>
        <source>for quorum</source>
        <translation>auf Quorum</translation>
    </message>
    <message>
        <source>faster workers have reached the next average</source>
        <translation>schnellere Worker haben die nächste Mittelung erreicht</translation>
    </message>
    <message>
        <source>fresh gradient</source>
        <translation>frischer Gradient</translation>
    </message>
    <message>
        <source>No global sum</source>
        <translation>Keine Gesamtsumme</translation>
    </message>
    <message>
        <source>local means</source>
        <translation>lokale Mittel</translation>
    </message>
    <message>
        <source>starts the sum</source>
        <translation>startet die Summe</translation>
    </message>
    <message>
        <source>The last to finish</source>
        <translation>Der Letzte</translation>
    </message>
    <message>
        <source>The first to finish</source>
        <translation>Der Erste</translation>
    </message>
    <message>
        <source>A random worker</source>
        <translation>Ein Ausgeloster</translation>
    </message>
    <message>
        <source>Random pick: %1</source>
        <translation>Ausgelost: %1</translation>
    </message>
    <message>
        <source>The first %1 of %2</source>
        <translation>Die ersten %1 von %2</translation>
    </message>
    <message>
        <source>have started the sum</source>
        <translation>starten die Summe</translation>
    </message>
    <message>
        <source>%1 of %2 ready</source>
        <translation>%1 von %2 bereit</translation>
    </message>
    <message>
        <source>the sum starts at %1</source>
        <translation>die Summe startet bei %1</translation>
    </message>
    <message>
        <source>Local step %1 of %2</source>
        <translation>Lokal: %1 von %2</translation>
    </message>
    <message>
        <source>then one average</source>
        <translation>dann eine Mittelung</translation>
    </message>
    <message>
        <source>One average</source>
        <translation>Eine Mittelung</translation>
    </message>
    <message>
        <source>ends the period</source>
        <translation>beendet die Periode</translation>
    </message>
    <message>
        <source>Local steps</source>
        <translation>Lokale Schritte</translation>
    </message>
    <message>
        <source>%1 fresh</source>
        <translation>%1 frisch</translation>
    </message>
    <message>
        <source>%1 stale</source>
        <translation>%1 veraltet</translation>
    </message>
    <message>
        <source>%1 skipped</source>
        <translation>%1 ausgelassen</translation>
    </message>
    <message>
        <source>summing contributions (%1)</source>
        <translation>Summe der Beiträge (%1)</translation>
    </message>
    <message>
        <source>waited in this step</source>
        <translation>im Schritt gewartet</translation>
    </message>
    <message>
        <source>%1 of %2 workers</source>
        <translation>%1 von %2 Workern</translation>
    </message>
    <message>
        <source>contribute to this sum</source>
        <translation>tragen zur Summe bei</translation>
    </message>
    <message>
        <source>chunk passed 1 to %1 workers</source>
        <translation>Chunk war bei 1 bis %1 Workern</translation>
    </message>
    <message>
        <source>the model does not fit, so it cannot be trained</source>
        <translation>das Modell passt nicht und lässt sich nicht trainieren</translation>
    </message>
    <message>
        <source>out of memory</source>
        <translation>zu wenig Speicher</translation>
    </message>
    <message>
        <source>dropped %1×</source>
        <translation>verworfen %1×</translation>
    </message>
    <message>
        <source>residual %1×</source>
        <translation>Residuum %1×</translation>
    </message>
    <message>
        <source>Replay of step %1: %2</source>
        <translation>Wiedergabe, Schritt %1: %2</translation>
    </message>
    <message>
        <source>No staleness bound</source>
        <translation>Keine Staleness-Schranke</translation>
    </message>
    <message>
        <source>updates on arrival</source>
        <translation>Update bei Ankunft</translation>
    </message>
    <message>
        <source>Staleness bound %1</source>
        <translation>Staleness-Schranke %1</translation>
    </message>
    <message numerus="yes">
        <source>at most %n step(s) ahead of the slowest</source>
        <translation>
            <numerusform>höchstens %n Schritt vor dem langsamsten</numerusform>
            <numerusform>höchstens %n Schritte vor dem langsamsten</numerusform>
        </translation>
    </message>
    <message>
        <source>age %1</source>
        <translation>Alter %1</translation>
    </message>
    <message>
        <source>gradient, age in updates</source>
        <translation>Gradient, Alter in Updates</translation>
    </message>
    <message>
        <source>W0&apos;s gradient norm</source>
        <translation>Gradientennorm von W0</translation>
    </message>
    <message>
        <source>at bound</source>
        <translation>voraus</translation>
    </message>
    <message>
        <source>limits a worker&apos;s lead</source>
        <translation>begrenzt den Vorsprung</translation>
    </message>
    <message>
        <source>deadlock: each arrow means &quot;waits for&quot;</source>
        <translation>Deadlock: Jeder Pfeil bedeutet „wartet auf“</translation>
    </message>
</context>
<context>
    <name>StalenessFigure</name>
    <message>
        <source>Staleness</source>
        <translation>Staleness</translation>
    </message>
    <message>
        <source>Run eager-SGD or the asynchronous server to see how stale its gradients are.</source>
        <translation>Starten Sie Eager-SGD oder den asynchronen Server, um zu sehen, wie veraltet die Gradienten sind.</translation>
    </message>
    <message>
        <source>gradients</source>
        <translation>Gradienten</translation>
    </message>
    <message>
        <source>staleness (rounds)</source>
        <translation>Staleness (Runden)</translation>
    </message>
    <message>
        <source>staleness (updates)</source>
        <translation>Staleness (Updates)</translation>
    </message>
    <message>
        <source>in rounds; mean %1</source>
        <translation>in Runden; Mittel %1</translation>
    </message>
    <message>
        <source>in updates; mean %1</source>
        <translation>in Updates; Mittel %1</translation>
    </message>
    <message>
        <source>in rounds; mean of the applied gradients %1</source>
        <translation>in Runden; Mittel der angewendeten Gradienten %1</translation>
    </message>
    <message>
        <source>dropped</source>
        <translation>verworfen</translation>
    </message>
</context>
<context>
    <name>StallText</name>
    <message>
        <source>%1 is frozen</source>
        <translation>%1 ist eingefroren</translation>
    </message>
    <message>
        <source>%1 is dead</source>
        <translation>%1 ist ausgefallen</translation>
    </message>
    <message>
        <source>the link between %1 and %2 is cut</source>
        <translation>der Link zwischen %1 und %2 ist getrennt</translation>
    </message>
    <message>
        <source>a message from %1 to %2 was lost</source>
        <translation>eine Nachricht von %1 an %2 ging verloren</translation>
    </message>
    <message>
        <source>blocked</source>
        <translation>blockiert</translation>
    </message>
    <message>
        <source>stalled, because %1</source>
        <translation>Stillstand, denn %1</translation>
    </message>
    <message>
        <source>Training continues on %1, although %2.</source>
        <translation>Das Training läuft auf %1 weiter, aber %2.</translation>
    </message>
    <message>
        <source>The run ended while stalled: %1.</source>
        <translation>Der Lauf endete im Stillstand: %1.</translation>
    </message>
    <message>
        <source>Training is stalled: %1.</source>
        <translation>Das Training steht still: %1.</translation>
    </message>
    <message>
        <source>Blocked: %1.</source>
        <translation>Blockiert: %1.</translation>
    </message>
    <message>
        <source>not completed</source>
        <translation>nicht abgeschlossen</translation>
    </message>
    <message>
        <source>in progress</source>
        <translation>läuft</translation>
    </message>
</context>
<context>
    <name>StatusSentence</name>
    <message>
        <source>1 worker</source>
        <translation>1 Worker</translation>
    </message>
    <message>
        <source>%1 workers</source>
        <translation>%1 Worker</translation>
    </message>
    <message>
        <source>Ready: %1, %2. Press Run (F5).</source>
        <translation>Bereit: %1, %2. Start drücken (F5).</translation>
    </message>
    <message>
        <source>Not ready. %1</source>
        <translation>Nicht bereit. %1</translation>
    </message>
    <message>
        <source>Waiting for the first step.</source>
        <translation>Warten auf den ersten Schritt.</translation>
    </message>
    <message>
        <source>Adding up the wait times.</source>
        <translation>Die Wartezeiten werden summiert.</translation>
    </message>
    <message>
        <source>Earlier in this run, with %1: %2</source>
        <translation>Früher in diesem Lauf (%1): %2</translation>
    </message>
    <message>
        <source>The time is for as many samples as before.</source>
        <translation>Die Zeit gilt für gleich viele Samples wie zuvor.</translation>
    </message>
    <message>
        <source>Earlier in this run, with %1.</source>
        <translation>Früher in diesem Lauf, mit %1.</translation>
    </message>
</context>
<context>
    <name>StepBars</name>
    <message>
        <source>One step, to scale</source>
        <translation>Ein Schritt, maßstabsgetreu</translation>
    </message>
    <message>
        <source>%1 steps</source>
        <translation>%1 Schritte</translation>
    </message>
    <message>
        <source>%1 step against %2</source>
        <translation>%1 Schritt gegenüber %2</translation>
    </message>
    <message>
        <source>%1 steps against %2</source>
        <translation>%1 Schritte gegenüber %2</translation>
    </message>
    <message>
        <source>The same samples, to scale: %1</source>
        <translation>Gleiche Samples, maßstabsgetreu: %1</translation>
    </message>
    <message>
        <source>%1, to scale</source>
        <translation>%1, maßstabsgetreu</translation>
    </message>
    <message>
        <source>mean shares of %1</source>
        <translation>mittlere Anteile von %1</translation>
    </message>
    <message>
        <source>%1 sends nothing</source>
        <translation>%1 sendet nichts</translation>
    </message>
    <message>
        <source>%1 sends %2</source>
        <translation>%1 sendet %2</translation>
    </message>
    <message>
        <source>1 hop</source>
        <translation>1 Hop</translation>
    </message>
    <message>
        <source>%1 hops</source>
        <translation>%1 Hops</translation>
    </message>
    <message>
        <source>%1 with %2 of latency each; %3</source>
        <translation>%1 mit je %2 Latenz; %3</translation>
    </message>
    <message>
        <source>%1 of %2; %3</source>
        <translation>%1 zu %2; %3</translation>
    </message>
    <message>
        <source>Baseline</source>
        <translation>Vergleichsbasis</translation>
    </message>
    <message>
        <source>This setup</source>
        <translation>Dieses Setup</translation>
    </message>
    <message>
        <source>computing</source>
        <translation>rechnet</translation>
    </message>
    <message>
        <source>sending</source>
        <translation>sendet</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>wartet</translation>
    </message>
    <message>
        <source>%1: %2, of which %3 computing, %4 sending and %5 waiting (%6)</source>
        <translation>%1: %2, davon %3 Rechnen, %4 Senden und %5 Warten (%6)</translation>
    </message>
    <message>
        <source>Memory per worker</source>
        <translation>Speicher pro Worker</translation>
    </message>
    <message>
        <source>%1 leave a node, over the slower link</source>
        <translation>%1 verlassen einen Knoten, über den langsameren Link</translation>
    </message>
    <message>
        <source>%1 leave a node</source>
        <translation>%1 verlassen einen Knoten</translation>
    </message>
    <message>
        <source>%1 queue at a server</source>
        <translation>%1 stauen sich an einem Server</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 zu %2</translation>
    </message>
    <message>
        <source>Time waited</source>
        <translation>Wartezeit</translation>
    </message>
</context>
<context>
    <name>StepDiagram</name>
    <message>
        <source>forward</source>
        <translation>vorwärts</translation>
    </message>
    <message>
        <source>weight gradient</source>
        <translation>Gewichtsgradient</translation>
    </message>
    <message>
        <source>backward</source>
        <translation>rückwärts</translation>
    </message>
    <message>
        <source>input gradient</source>
        <translation>Eingabegradient</translation>
    </message>
    <message>
        <source>allreduce</source>
        <translation>Allreduce</translation>
    </message>
    <message>
        <source>Tensor split</source>
        <translation>Tensor-Aufteilung</translation>
    </message>
    <message>
        <source>One stage</source>
        <translation>Eine Stufe</translation>
    </message>
    <message>
        <source>%1: %2, allreduce %3</source>
        <translation>%1: %2, Allreduce %3</translation>
    </message>
    <message>
        <source>underlined: second virtual stage</source>
        <translation>unterstrichen: zweite virtuelle Stufe</translation>
    </message>
    <message>
        <source>underlined: every second virtual stage</source>
        <translation>unterstrichen: jede zweite virtuelle Stufe</translation>
    </message>
    <message>
        <source>%1: activations up to %2</source>
        <translation>%1: Aktivierungen bis %2</translation>
    </message>
    <message>
        <source>activations</source>
        <translation>Aktivierungen</translation>
    </message>
    <message>
        <source>Peak %1, without activations</source>
        <translation>Maximum %1, ohne Aktivierungen</translation>
    </message>
    <message>
        <source>weights and optimizer state</source>
        <translation>Gewichte und Optimiererzustand</translation>
    </message>
    <message>
        <source>gradients</source>
        <translation>Gradienten</translation>
    </message>
    <message>
        <source>stage %1</source>
        <translation>Stufe %1</translation>
    </message>
    <message>
        <source>recomputation</source>
        <translation>Neuberechnung</translation>
    </message>
    <message>
        <source>collectives</source>
        <translation>Kollektive</translation>
    </message>
    <message>
        <source>%1: %2, collectives %3</source>
        <translation>%1: %2, Kollektive %3</translation>
    </message>
    <message>
        <source>right: peak activations + model state</source>
        <translation>rechts: Spitze der Aktivierungen + Modellzustand</translation>
    </message>
    <message>
        <source>%1: %2, idle %3</source>
        <translation>%1: %2, Leerlauf %3</translation>
    </message>
</context>
<context>
    <name>StepFigure</name>
    <message>
        <source>step %1</source>
        <translation>Schritt %1</translation>
    </message>
    <message>
        <source>worker</source>
        <translation>Worker</translation>
    </message>
    <message>
        <source>time (ms)</source>
        <translation>Zeit (ms)</translation>
    </message>
    <message>
        <source>time (s)</source>
        <translation>Zeit (s)</translation>
    </message>
    <message>
        <source>Pipeline schedule</source>
        <translation>Pipeline-Schedule</translation>
    </message>
    <message>
        <source>Start a run with pipeline or tensor parallelism to see the passes of a step.</source>
        <translation>Starten Sie einen Lauf mit Pipeline- oder Tensor-Parallelität, um die Durchläufe eines Schritts zu sehen.</translation>
    </message>
    <message>
        <source>Memory over time</source>
        <translation>Speicherverlauf</translation>
    </message>
    <message>
        <source>Start a run with pipeline parallelism, tensor parallelism or sharding to see how memory changes during a step.</source>
        <translation>Starten Sie einen Lauf mit Pipeline-Parallelität, Tensor-Parallelität oder Sharding, um den Speicherverlauf in einem Schritt zu sehen.</translation>
    </message>
    <message>
        <source>bytes</source>
        <translation>Bytes</translation>
    </message>
    <message>
        <source>Passes of a step</source>
        <translation>Durchläufe eines Schritts</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>Warten</translation>
    </message>
    <message>
        <source>%L1 of %L2 workers are shown</source>
        <translation>%L1 von %L2 Workern sind dargestellt</translation>
    </message>
    <message>
        <source>idle</source>
        <translation>Leerlauf</translation>
    </message>
</context>
<context>
    <name>StepTimeByWorkers</name>
    <message>
        <source>Step time vs. workers</source>
        <translation>Schrittzeit nach Zahl der Worker</translation>
    </message>
    <message>
        <source>This layout does not fit into GPU memory with this many workers or fewer.</source>
        <translation>Dieses Layout passt mit so vielen oder weniger Workern nicht in den GPU-Speicher.</translation>
    </message>
    <message>
        <source>estimated, where the layout fits</source>
        <translation>geschätzt, wo das Layout passt</translation>
    </message>
    <message>
        <source>workers</source>
        <translation>Worker</translation>
    </message>
    <message>
        <source>s per step</source>
        <translation>s pro Schritt</translation>
    </message>
    <message>
        <source>Step time (s)</source>
        <translation>Schrittzeit (s)</translation>
    </message>
</context>
<context>
    <name>StepTimeFigure</name>
    <message>
        <source>Step times</source>
        <translation>Schrittzeiten</translation>
    </message>
    <message>
        <source>step time (ms)</source>
        <translation>Schrittzeit (ms)</translation>
    </message>
    <message>
        <source>Start a run to see a histogram of step times.</source>
        <translation>Starten Sie einen Lauf, um ein Histogramm der Schrittzeiten zu sehen.</translation>
    </message>
    <message>
        <source>steps</source>
        <translation>Schritte</translation>
    </message>
    <message>
        <source>Step time</source>
        <translation>Schrittzeit</translation>
    </message>
    <message>
        <source>with an asynchronous server, a step is the time for as many gradients as there are workers</source>
        <translation>bei einem asynchronen Server ist ein Schritt die Zeit für so viele Gradienten, wie es Worker gibt</translation>
    </message>
    <message>
        <source>mean %1 ms without the first step</source>
        <translation>Mittel %1 ms ohne den ersten Schritt</translation>
    </message>
    <message>
        <source>mean %1 ms</source>
        <translation>Mittel %1 ms</translation>
    </message>
    <message>
        <source>share of the steps (%)</source>
        <translation>Anteil der Schritte (%)</translation>
    </message>
    <message>
        <source>mean %1 ms over all phases</source>
        <translation>Mittel %1 ms über alle Phasen</translation>
    </message>
    <message>
        <source>with eager-SGD, a step is one round</source>
        <translation>bei Eager-SGD ist ein Schritt eine Runde</translation>
    </message>
</context>
<context>
    <name>Study</name>
    <message>
        <source>Yes</source>
        <translation>Ja</translation>
    </message>
    <message>
        <source>No</source>
        <translation>Nein</translation>
    </message>
    <message>
        <source>Faster?</source>
        <translation>Schneller?</translation>
    </message>
    <message>
        <source>Slower?</source>
        <translation>Langsamer?</translation>
    </message>
    <message>
        <source>Less accurate?</source>
        <translation>Weniger genau?</translation>
    </message>
    <message>
        <source>More accurate?</source>
        <translation>Genauer?</translation>
    </message>
    <message>
        <source>%1 points</source>
        <translation>%1 Punkte</translation>
    </message>
    <message>
        <source>Timing is deterministic, so one run is enough.</source>
        <translation>Die Zeiten sind deterministisch, daher genügt ein Lauf.</translation>
    </message>
    <message>
        <source>Significantly lower test loss than %1: %2.</source>
        <translation>Signifikant geringerer Test-Loss als %1: %2.</translation>
    </message>
    <message>
        <source>Significantly higher test loss than %1: %2.</source>
        <translation>Signifikant höherer Test-Loss als %1: %2.</translation>
    </message>
    <message>
        <source>Provisional until all runs have finished.</source>
        <translation>Vorläufig, bis alle Läufe beendet sind.</translation>
    </message>
    <message>
        <source>Unclear</source>
        <translation>Unklar</translation>
    </message>
    <message>
        <source>A significance test needs at least two seeds.</source>
        <translation>Ein Signifikanztest braucht mindestens zwei Seeds.</translation>
    </message>
    <message>
        <source>%1 seeds each; paired t test, %2 % confidence interval.</source>
        <translation>Je %1 Seeds; gepaarter t-Test, Konfidenzniveau %2 %.</translation>
    </message>
    <message>
        <source>%1 and %2 runs; Welch&apos;s t test, %3 % confidence interval.</source>
        <translation>%1 und %2 Läufe; Welch-Test, Konfidenzniveau %3 %.</translation>
    </message>
    <message>
        <source>Confidence interval: ±%1.</source>
        <translation>KI: ±%1.</translation>
    </message>
    <message>
        <source>Lower loss?</source>
        <translation>Kleinerer Loss?</translation>
    </message>
    <message>
        <source>Higher loss?</source>
        <translation>Größerer Loss?</translation>
    </message>
    <message>
        <source>Test loss %1 vs. %2.</source>
        <translation>Test-Loss %1 zu %2.</translation>
    </message>
    <message>
        <source>Significantly faster than %1: %2.</source>
        <translation>Signifikant schneller als %1: %2.</translation>
    </message>
    <message>
        <source>Significantly slower than %1: %2.</source>
        <translation>Signifikant langsamer als %1: %2.</translation>
    </message>
    <message>
        <source>Significantly more accurate than %1: %2.</source>
        <translation>Signifikant genauer als %1: %2.</translation>
    </message>
    <message>
        <source>No configuration is significantly less accurate than %1.</source>
        <translation>Keine Konfiguration ist signifikant ungenauer als %1.</translation>
    </message>
    <message>
        <source>Significantly less accurate than %1: %2.</source>
        <translation>Signifikant ungenauer als %1: %2.</translation>
    </message>
    <message>
        <source>The time is the same for every seed.</source>
        <translation>Die Zeit ist bei jedem Seed gleich.</translation>
    </message>
    <message>
        <source>Confidence interval: ±%1 percentage points.</source>
        <translation>KI: ±%1 Prozentpunkte.</translation>
    </message>
    <message>
        <source>%1 and %2 differ in epoch time by at most %3.</source>
        <translation>%1 und %2 brauchen dieselbe Zeit, auf %3 genau.</translation>
    </message>
    <message>
        <source>Accuracy is %1 vs. %2 %.</source>
        <translation>Genauigkeit: %1 gegenüber %2 %.</translation>
    </message>
    <message>
        <source>Accuracy is %1 vs. %2 %, a gap of under 1 in %3 test samples.</source>
        <translation>%1 zu %2 %: unter 1 von %3 Test-Samples.</translation>
    </message>
    <message>
        <source>Accuracy is %1 vs. %2 %, a gap of %3 in %4 test samples.</source>
        <translation>%1 zu %2 %: %3 von %4 Test-Samples.</translation>
    </message>
    <message>
        <source>Confidence interval: ±%1 test samples.</source>
        <translation>KI: ±%1 Samples.</translation>
    </message>
    <message>
        <source>The tests are Bonferroni-corrected for %1 comparisons.</source>
        <translation>Bonferroni-korrigiert für %1 Vergleiche.</translation>
    </message>
    <message>
        <source>%1 vs. %2</source>
        <translation>%1 gegen %2</translation>
    </message>
    <message>
        <source>%1: %2 less per epoch.</source>
        <translation>%1: %2 weniger pro Epoche.</translation>
    </message>
    <message>
        <source>%1: %2 more per epoch.</source>
        <translation>%1: %2 mehr pro Epoche.</translation>
    </message>
    <message>
        <source>The architectures have different global batches (%1 and %2).</source>
        <translation>Die Architekturen haben verschiedene globale Batches (%1 und %2).</translation>
    </message>
    <message>
        <source>%1 and %2 differ in step time by at most %3.</source>
        <translation>%1 und %2 unterscheiden sich in der Schrittzeit um höchstens %3.</translation>
    </message>
    <message>
        <source>%1: %2 less per step.</source>
        <translation>%1: %2 weniger pro Schritt.</translation>
    </message>
    <message>
        <source>%1: %2 more per step.</source>
        <translation>%1: %2 mehr pro Schritt.</translation>
    </message>
</context>
<context>
    <name>StudyConditions</name>
    <message>
        <source>Common to all runs: %1.</source>
        <translation>In allen Läufen gleich: %1.</translation>
    </message>
    <message>
        <source>The runs processed different numbers of samples (%1 to %2).</source>
        <translation>Die Läufe verarbeiteten unterschiedlich viele Samples (%1 bis %2).</translation>
    </message>
    <message>
        <source>Skipped: %1. %2.</source>
        <translation>Übersprungen: %1. %2.</translation>
    </message>
    <message numerus="yes">
        <source>%n more configuration(s) skipped.</source>
        <translation>
            <numerusform>%n weitere Konfiguration übersprungen.</numerusform>
            <numerusform>%n weitere Konfigurationen übersprungen.</numerusform>
        </translation>
    </message>
    <message>
        <source>Every batch size has the same compute time per batch.</source>
        <translation>Jede Batchgröße hat dieselbe Rechenzeit pro Batch.</translation>
    </message>
    <message>
        <source>No configuration fits into GPU memory.</source>
        <translation>Keine Konfiguration passt in den GPU-Speicher.</translation>
    </message>
    <message>
        <source>Does not fit into GPU memory: %1.</source>
        <translation>Passt nicht in den GPU-Speicher: %1.</translation>
    </message>
    <message>
        <source>Target: a test accuracy of %1.</source>
        <translation>Ziel: eine Testgenauigkeit von %1.</translation>
    </message>
    <message>
        <source>Target: a squared gradient norm of %L1.</source>
        <translation>Ziel: eine quadrierte Gradientennorm von %L1.</translation>
    </message>
    <message>
        <source>Up to %1 of the gradients were dropped (%2).</source>
        <translation>Bis zu %1 der Gradienten wurden verworfen (%2).</translation>
    </message>
    <message>
        <source>%1 has no effect in this sweep, so its values repeat the same run.</source>
        <translation>%1 hat in diesem Sweep keine Wirkung; die Werte wiederholen denselben Lauf.</translation>
    </message>
    <message>
        <source>and %1 more</source>
        <translation>und %1 weitere</translation>
    </message>
    <message>
        <source>Skipped because of invalid settings (%1): %2.</source>
        <translation>Wegen ungültiger Einstellungen übersprungen (%1): %2.</translation>
    </message>
    <message>
        <source>Only %1 of %2 runs have finished.</source>
        <translation>Nur %1 von %2 Läufen sind fertig.</translation>
    </message>
    <message>
        <source>Runs shorter than an epoch are extrapolated.</source>
        <translation>Läufe, die kürzer als eine Epoche sind, werden hochgerechnet.</translation>
    </message>
    <message>
        <source>An epoch of eager-SGD is a fixed number of rounds, and may process fewer samples.</source>
        <translation>Eine Epoche von Eager-SGD ist eine feste Zahl von Runden und kann weniger Samples verarbeiten.</translation>
    </message>
    <message>
        <source>Diverged runs are left out: %1.</source>
        <translation>Divergierte Läufe fehlen: %1.</translation>
    </message>
    <message>
        <source>Failed runs are left out: %1.</source>
        <translation>Fehlgeschlagene Läufe fehlen: %1.</translation>
    </message>
    <message>
        <source>Links and computation were slowed down by a factor of up to %1; times are divided by each run&apos;s factor.</source>
        <translation>Verbindungen und Berechnung wurden um einen Faktor von bis zu %1 verlangsamt; die Zeiten sind durch den Faktor des jeweiligen Laufs geteilt.</translation>
    </message>
    <message>
        <source>all configurations</source>
        <translation>alle Konfigurationen</translation>
    </message>
    <message>
        <source>Not measurable on shaped links: %1.</source>
        <translation>Auf gedrosselten Verbindungen nicht messbar: %1.</translation>
    </message>
    <message>
        <source>Measured while the computer was busy: %1.</source>
        <translation>Gemessen, während der Computer ausgelastet war: %1.</translation>
    </message>
    <message>
        <source>Too short or paused, so the times include start-up: %1.</source>
        <translation>Zu kurz oder pausiert, daher enthalten die Zeiten den Anlauf: %1.</translation>
    </message>
    <message>
        <source>A run is left out, because %1: %2.</source>
        <translation>Ein Lauf ist ausgelassen, weil %1: %2.</translation>
    </message>
    <message>
        <source>Missed with at least one seed: %1.</source>
        <translation>Mit mindestens einem Seed verfehlt: %1.</translation>
    </message>
</context>
<context>
    <name>SweepChart</name>
    <message>
        <source>%1, predicted</source>
        <translation>%1, vorhergesagt</translation>
    </message>
    <message numerus="yes">
        <source>, %n run(s)</source>
        <translation>
            <numerusform>, %n Lauf</numerusform>
            <numerusform>, %n Läufe</numerusform>
        </translation>
    </message>
    <message>
        <source>The chart appears after the first run.</source>
        <translation>Das Diagramm erscheint nach dem ersten Lauf.</translation>
    </message>
    <message>
        <source>This chart needs training results. Run the sweep with real processes, or select &quot;with real training&quot;.</source>
        <translation>Dieses Diagramm braucht Trainingsergebnisse. Nutzen Sie echte Prozesse oder simulieren Sie mit Training.</translation>
    </message>
    <message>
        <source>%1 vs. %2</source>
        <translation>%1 gegen %2</translation>
    </message>
    <message>
        <source>%1, published</source>
        <translation>%1, publiziert</translation>
    </message>
    <message>
        <source>Speed-up over %1</source>
        <translation>Speed-up (Basis: %1)</translation>
    </message>
    <message>
        <source>A speed-up needs a sweep over architectures or workers.</source>
        <translation>Ein Speed-up braucht einen Sweep über Architekturen oder Worker.</translation>
    </message>
    <message>
        <source>This speed-up needs a sweep over workers.</source>
        <translation>Dieser Speed-up braucht einen Sweep über Worker.</translation>
    </message>
    <message>
        <source>%1, ideal</source>
        <translation>%1, ideal</translation>
    </message>
    <message>
        <source>This chart needs a finished eager-SGD run.</source>
        <translation>Dieses Diagramm braucht einen beendeten Eager-SGD-Lauf.</translation>
    </message>
    <message>
        <source>%1: up to %2</source>
        <translation>%1: bis zu %2</translation>
    </message>
    <message>
        <source>Rounds</source>
        <translation>Runden</translation>
    </message>
    <message>
        <source>Late streak of a worker and delay of a gradient vs. %1</source>
        <translation>Späte Serie eines Workers und Verzögerung eines Gradienten über %1</translation>
    </message>
    <message>
        <source>does not fit</source>
        <translation>passt nicht</translation>
    </message>
    <message>
        <source>%1 (no result)</source>
        <translation>%1 (kein Ergebnis)</translation>
    </message>
    <message>
        <source>This workload does not have this result.</source>
        <translation>Dieser Workload hat dieses Ergebnis nicht.</translation>
    </message>
    <message>
        <source>published bound</source>
        <translation>publiziert</translation>
    </message>
    <message>
        <source>Delay of a gradient: up to %1, or unbounded if dropped</source>
        <translation>Verzögerung eines Gradienten: bis %1, beim Verwerfen unbegrenzt</translation>
    </message>
    <message>
        <source>This chart needs a finished eager-SGD run that drops no gradients.</source>
        <translation>Dieses Diagramm braucht einen beendeten Eager-SGD-Lauf, der keine Gradienten verwirft.</translation>
    </message>
    <message>
        <source>This chart needs eager-SGD trained with plain SGD, with late gradients that are all applied.</source>
        <translation>Dieses Diagramm braucht Eager-SGD mit einfachem SGD und mit verspäteten Gradienten, die alle angewendet werden.</translation>
    </message>
    <message>
        <source>No configuration has reached the target with every seed.</source>
        <translation>Keine Konfiguration hat das Ziel mit jedem Seed erreicht.</translation>
    </message>
    <message>
        <source>This sweep has no target.</source>
        <translation>Dieser Sweep hat kein Ziel.</translation>
    </message>
    <message>
        <source>ideal</source>
        <translation>ideal</translation>
    </message>
    <message>
        <source>Batch size</source>
        <translation>Batchgröße</translation>
    </message>
    <message>
        <source>No run of this sweep has this result.</source>
        <translation>Kein Lauf dieses Sweeps hat dieses Ergebnis.</translation>
    </message>
</context>
<context>
    <name>SweepFigure</name>
    <message>
        <source>The chart appears after the first run.</source>
        <translation>Das Diagramm erscheint nach dem ersten Lauf.</translation>
    </message>
    <message>
        <source>seed %1</source>
        <translation>Seed %1</translation>
    </message>
    <message>
        <source>seeds %1 to %2</source>
        <translation>Seeds %1 bis %2</translation>
    </message>
    <message>
        <source>%1 has links of %2 with %3, but of %4 with %5.</source>
        <translation>%1: Verbindungen mit %2 (%3), aber mit %4 (%5).</translation>
    </message>
    <message>
        <source>The scenario&apos;s buckets are merged up to the bucket size, but never split, so small sizes can give equal results.</source>
        <translation>Die Buckets des Szenarios werden bis zur Bucket-Größe zusammengefasst, aber nie geteilt. Kleine Größen können daher gleiche Ergebnisse liefern.</translation>
    </message>
    <message>
        <source>The evaluation interval (%1) limits the resolution.</source>
        <translation>Das Auswertungsintervall (%1) begrenzt die Auflösung.</translation>
    </message>
    <message>
        <source>Baseline of the speed-up: %1.</source>
        <translation>Vergleichsbasis des Speed-ups: %1.</translation>
    </message>
    <message>
        <source>Memory is the lower end of the estimate, so a value close to the GPU&apos;s may not fit.</source>
        <translation>Der Speicher ist das untere Ende der Schätzung; ein Wert nahe am GPU-Speicher passt daher womöglich nicht.</translation>
    </message>
</context>
<context>
    <name>SweepLearning</name>
    <message>
        <source>%1 vs. %2</source>
        <translation>%1 gegen %2</translation>
    </message>
    <message>
        <source>Learning curves need the run files of a sweep with training.</source>
        <translation>Lernkurven brauchen die Laufdateien eines Sweeps mit Training.</translation>
    </message>
    <message>
        <source>Only accuracy and loss have learning curves.</source>
        <translation>Lernkurven gibt es nur für Genauigkeit und Loss.</translation>
    </message>
    <message>
        <source>%1, gradients dropped</source>
        <translation>%1, Gradienten verworfen</translation>
    </message>
</context>
<context>
    <name>SweepLegend</name>
    <message>
        <source>predicted</source>
        <translation>vorhergesagt</translation>
    </message>
    <message>
        <source>95 % CI, n = %1</source>
        <translation>95-%-KI, n = %1</translation>
    </message>
    <message>
        <source>point labels: %1</source>
        <translation>Beschriftung der Punkte: %1</translation>
    </message>
    <message>
        <source>equations of arXiv 1909.02061</source>
        <translation>Gleichungen aus arXiv 1909.02061</translation>
    </message>
    <message>
        <source>reported in arXiv 1908.04207</source>
        <translation>laut arXiv 1908.04207</translation>
    </message>
    <message>
        <source>Dotted lines: %1.</source>
        <translation>Gepunktete Linien: %1.</translation>
    </message>
    <message>
        <source>corrected equations</source>
        <translation>korrigierte Gleichungen</translation>
    </message>
    <message>
        <source>ideal</source>
        <translation>ideal</translation>
    </message>
    <message>
        <source>Solid lines: ideal scaling, without communication.</source>
        <translation>Durchgezogene Linien: ideale Skalierung ohne Kommunikation.</translation>
    </message>
    <message>
        <source>bound of arXiv 1908.04207, Lemma 6.2</source>
        <translation>Schranke aus arXiv 1908.04207, Lemma 6.2</translation>
    </message>
    <message>
        <source>The paper measured on one network, whose bandwidth it does not state.</source>
        <translation>Das Paper misst in einem Netzwerk, dessen Bandbreite es nicht nennt.</translation>
    </message>
    <message>
        <source>At equal steps, arXiv 1908.04207 reports speed-ups of 1.27 for majority and 1.64 for solo, which loses 9 points.</source>
        <translation>Bei gleicher Schrittzahl nennt arXiv 1908.04207 Speed-ups von 1,27 für Majority und 1,64 für Solo, das 9 Punkte verliert.</translation>
    </message>
    <message>
        <source>dashed lines: corrected equations</source>
        <translation>gestrichelte Linien: korrigierte Gleichungen</translation>
    </message>
    <message>
        <source>lines: corrected equations</source>
        <translation>Linien: korrigierte Gleichungen</translation>
    </message>
    <message>
        <source>The paper&apos;s peer to peer is P2P sharded; P2P sends whole gradients.</source>
        <translation>Das Peer-to-Peer des Papers ist P2P sharded; P2P sendet ganze Gradienten.</translation>
    </message>
    <message>
        <source>lines: predicted by the performance model</source>
        <translation>Linien: Vorhersage des Leistungsmodells</translation>
    </message>
    <message>
        <source>lines: predicted by the performance model, which simulates where it has no formula</source>
        <translation>Linien: Vorhersage des Leistungsmodells, das simuliert, wo es keine Formel hat</translation>
    </message>
    <message>
        <source>does not fit</source>
        <translation>passt nicht</translation>
    </message>
    <message>
        <source>Ideal: linear scaling from the highest value with the fewest workers.</source>
        <translation>Ideal: lineare Skalierung vom höchsten Wert bei den wenigsten Workern.</translation>
    </message>
    <message>
        <source>Each value is one run.</source>
        <translation>Jeder Wert ist ein Lauf.</translation>
    </message>
    <message>
        <source>Values are means of %1 seeds, with 95 % confidence intervals (Student&apos;s t).</source>
        <translation>Die Werte sind Mittel über %1 Seeds, mit 95-%-Konfidenzintervallen (Student-t).</translation>
    </message>
    <message>
        <source>Values are means of %1 seeds.</source>
        <translation>Die Werte sind Mittel über %1 Seeds.</translation>
    </message>
    <message>
        <source>range, n = %1</source>
        <translation>Spannweite, n = %1</translation>
    </message>
    <message>
        <source>Values are means of %1 runs. Whiskers reach the run farthest from the mean, on both sides.</source>
        <translation>Die Werte sind Mittel aus %1 Läufen. Die Fehlerbalken reichen auf beiden Seiten so weit wie der Lauf mit dem größten Abstand vom Mittel.</translation>
    </message>
    <message>
        <source>Values are means of %1 runs.</source>
        <translation>Die Werte sind Mittelwerte von %1 Läufen.</translation>
    </message>
    <message>
        <source>Ideal: the steps halve when the global batch doubles (perfect scaling, arXiv 1811.03600).</source>
        <translation>Ideal: Die Zahl der Schritte halbiert sich, wenn sich der globale Batch verdoppelt (perfekte Skalierung, arXiv 1811.03600).</translation>
    </message>
</context>
<context>
    <name>SweepLimit</name>
    <message>
        <source>target: %1</source>
        <translation>Ziel: %1</translation>
    </message>
    <message>
        <source>GPU memory: %1</source>
        <translation>GPU-Speicher: %1</translation>
    </message>
</context>
<context>
    <name>SweepText</name>
    <message>
        <source>samples</source>
        <translation>Samples</translation>
    </message>
    <message>
        <source>steps</source>
        <translation>Schritte</translation>
    </message>
    <message>
        <source>rounds</source>
        <translation>Runden</translation>
    </message>
    <message>
        <source>Architecture</source>
        <translation>Architektur</translation>
    </message>
    <message>
        <source>When does eager-SGD lose accuracy?</source>
        <translation>Wann verliert Eager-SGD an Genauigkeit?</translation>
    </message>
    <message>
        <source>Is an epoch&apos;s communication independent of the batch size?</source>
        <translation>Ist die Kommunikation einer Epoche unabhängig von der Batchgröße?</translation>
    </message>
    <message>
        <source>Spread of compute times</source>
        <translation>Streuung der Rechenzeiten</translation>
    </message>
    <message numerus="yes">
        <source>%n architecture(s)</source>
        <translation>
            <numerusform>%n Architektur</numerusform>
            <numerusform>%n Architekturen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1: %n value(s)</source>
        <translation>
            <numerusform>%1: %n Wert</numerusform>
            <numerusform>%1: %n Werte</numerusform>
        </translation>
    </message>
    <message>
        <source>processes and simulator</source>
        <translation>Prozesse und Simulator</translation>
    </message>
    <message>
        <source>simulated</source>
        <translation>simuliert</translation>
    </message>
    <message>
        <source>real processes</source>
        <translation>echte Prozesse</translation>
    </message>
    <message>
        <source>SD / mean</source>
        <translation>SD / Mittel</translation>
    </message>
    <message>
        <source>Is it worth waiting for stragglers?</source>
        <translation>Lohnt es sich, auf Straggler zu warten?</translation>
    </message>
    <message>
        <source>How do quorum size and full rounds affect accuracy?</source>
        <translation>Wie wirken Quorumsgröße und volle Runden auf die Genauigkeit?</translation>
    </message>
    <message>
        <source>Run mode</source>
        <translation>Ausführung</translation>
    </message>
    <message numerus="yes">
        <source>%n worker count(s)</source>
        <translation>
            <numerusform>%n Worker-Zahl</numerusform>
            <numerusform>%n Worker-Zahlen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n seed(s) each</source>
        <translation>
            <numerusform>je %n Seed</numerusform>
            <numerusform>je %n Seeds</numerusform>
        </translation>
    </message>
    <message>
        <source>Servers, peer to peer or ring? (arXiv 1909.02061)</source>
        <translation>Server, Peer-to-Peer oder Ring? (arXiv 1909.02061)</translation>
    </message>
    <message>
        <source>How much faster is eager-SGD? (arXiv 1908.04207)</source>
        <translation>Wie viel schneller ist Eager-SGD? (arXiv 1908.04207)</translation>
    </message>
    <message>
        <source>Straggler delay</source>
        <translation>Verzögerung des Stragglers</translation>
    </message>
    <message>
        <source>Variant</source>
        <translation>Variante</translation>
    </message>
    <message numerus="yes">
        <source>%n variant(s)</source>
        <translation>
            <numerusform>%n Variante</numerusform>
            <numerusform>%n Varianten</numerusform>
        </translation>
    </message>
    <message>
        <source>Is overlap the ring&apos;s advantage? (arXiv 1909.02061)</source>
        <translation>Ist Überlappung der Vorteil des Rings? (arXiv 1909.02061)</translation>
    </message>
    <message>
        <source>Does it help to send layers by size?</source>
        <translation>Hilft es, Schichten nach Größe zu senden?</translation>
    </message>
    <message>
        <source>Does severe imbalance cost eager-SGD accuracy? (arXiv 1908.04207)</source>
        <translation>Kostet starkes Ungleichgewicht Eager-SGD Genauigkeit? (arXiv 1908.04207)</translation>
    </message>
    <message>
        <source>When does eager-SGD beat the asynchronous server? (arXiv 1908.04207)</source>
        <translation>Wann schlägt Eager-SGD den asynchronen Server? (arXiv 1908.04207)</translation>
    </message>
    <message>
        <source>How long can eager-SGD leave out a worker? (arXiv 1908.04207)</source>
        <translation>Wie lange kann Eager-SGD einen Worker auslassen? (arXiv 1908.04207)</translation>
    </message>
    <message>
        <source>equal samples</source>
        <translation>gleich viele Samples</translation>
    </message>
    <message>
        <source>equal steps</source>
        <translation>gleich viele Schritte</translation>
    </message>
    <message>
        <source>Training length</source>
        <translation>Trainingsdauer</translation>
    </message>
    <message>
        <source>as described</source>
        <translation>wie beschrieben</translation>
    </message>
    <message>
        <source>as released</source>
        <translation>wie im Code</translation>
    </message>
    <message>
        <source>Do four servers help if they hold whole layers? (arXiv 1909.02061)</source>
        <translation>Helfen vier Server, wenn sie ganze Schichten halten? (arXiv 1909.02061)</translation>
    </message>
    <message>
        <source>Does a quorum help federated averaging? (arXiv 1908.04207)</source>
        <translation>Hilft ein Quorum bei Federated Averaging? (arXiv 1908.04207)</translation>
    </message>
    <message>
        <source>Does the drift keep to its bound? (arXiv 1908.04207)</source>
        <translation>Hält die Drift ihre Schranke ein? (arXiv 1908.04207)</translation>
    </message>
    <message>
        <source>Does the ranking depend on the compute time? (arXiv 1909.02061)</source>
        <translation>Hängt die Rangfolge von der Rechenzeit ab? (arXiv 1909.02061)</translation>
    </message>
    <message>
        <source>Does the ranking hold without synchronization? (arXiv 1909.02061)</source>
        <translation>Gilt die Rangfolge auch ohne Synchronisation? (arXiv 1909.02061)</translation>
    </message>
    <message>
        <source>How many more rounds does a small quorum need? (arXiv 1908.04207)</source>
        <translation>Wie viele Runden mehr braucht ein kleines Quorum? (arXiv 1908.04207)</translation>
    </message>
    <message>
        <source>Cluster time</source>
        <translation>Clusterzeit</translation>
    </message>
    <message>
        <source>Epochs trained</source>
        <translation>Trainierte Epochen</translation>
    </message>
    <message>
        <source>Straggler slowdown</source>
        <translation>Verlangsamung des Stragglers</translation>
    </message>
    <message>
        <source>When does relaxed synchronization cost accuracy?</source>
        <translation>Wann kostet gelockerte Synchronisation Genauigkeit?</translation>
    </message>
    <message>
        <source>measured on shaped links</source>
        <translation>auf gedrosselten Verbindungen gemessen</translation>
    </message>
    <message>
        <source>Do the equations hold on real links? (arXiv 1909.02061)</source>
        <translation>Gelten die Gleichungen auf echten Verbindungen? (arXiv 1909.02061)</translation>
    </message>
    <message>
        <source>How much faster is eager-SGD on real links? (arXiv 1908.04207)</source>
        <translation>Wie viel schneller ist Eager-SGD auf echten Verbindungen? (arXiv 1908.04207)</translation>
    </message>
    <message>
        <source>How fast does the accuracy rise? (arXiv 1908.04207, Figure 13)</source>
        <translation>Wie schnell steigt die Genauigkeit? (arXiv 1908.04207, Abbildung 13)</translation>
    </message>
    <message>
        <source>How fast does the loss fall? (arXiv 1908.04207, Figure 10)</source>
        <translation>Wie schnell sinkt der Verlust? (arXiv 1908.04207, Abbildung 10)</translation>
    </message>
    <message>
        <source>Is it independent of the batch size on real links? (arXiv 1909.02061)</source>
        <translation>Ist sie auf echten Verbindungen unabhängig von der Batchgröße? (arXiv 1909.02061)</translation>
    </message>
    <message>
        <source>How fast does the accuracy rise at tuned learning rates? (arXiv 1908.04207, Figure 13)</source>
        <translation>Wie schnell steigt die Genauigkeit bei optimierten Lernraten? (arXiv 1908.04207, Abbildung 13)</translation>
    </message>
    <message>
        <source>Steps trained</source>
        <translation>Trainierte Schritte</translation>
    </message>
    <message>
        <source>Steps or rounds trained</source>
        <translation>Trainierte Schritte oder Runden</translation>
    </message>
</context>
<context>
    <name>TableNote</name>
    <message>
        <source>At least 5 rows with a label are needed, but the table has %1.</source>
        <translation>Mindestens 5 Zeilen mit Label sind nötig, die Tabelle hat aber %1.</translation>
    </message>
    <message>
        <source>Column %1 contains text, but regression needs numeric targets.</source>
        <translation>Spalte %1 enthält Text, Regression braucht aber numerische Zielwerte.</translation>
    </message>
    <message>
        <source>Column %1 has many different whole numbers and is used for regression, not as classes.</source>
        <translation>Spalte %1 enthält viele verschiedene ganze Zahlen und wird für Regression genutzt, nicht als Klassen.</translation>
    </message>
    <message>
        <source>Column %1 has more than %2 distinct text values.</source>
        <translation>Spalte %1 hat mehr als %2 verschiedene Texte.</translation>
    </message>
    <message>
        <source>Column %1 is an input, but may be a row number or ID. To leave it out, set data.drop.</source>
        <translation>Spalte %1 ist eine Eingabe, könnte aber eine Zeilennummer oder ID sein. Zum Weglassen data.drop setzen.</translation>
    </message>
    <message>
        <source>Column %1 is read as %2 classes. If its numbers are quantities, use regression.</source>
        <translation>Spalte %1 wird als %2 Klassen gelesen. Falls die Zahlen Messgrößen sind, Regression verwenden.</translation>
    </message>
    <message>
        <source>Column %1 mixes decimal points and decimal commas; both were accepted.</source>
        <translation>Spalte %1 mischt Dezimalpunkte und Dezimalkommas; beide wurden akzeptiert.</translation>
    </message>
    <message>
        <source>Column %1 mixes numbers with text such as %2 in line %3, so it was read as text.</source>
        <translation>Spalte %1 mischt Zahlen mit Text wie %2 in Zeile %3 und wurde daher als Text gelesen.</translation>
    </message>
    <message>
        <source>Column %1 was chosen as the label, but it could also be column %2. To choose, set data.label.</source>
        <translation>Spalte %1 wurde als Label gewählt, aber Spalte %2 käme auch infrage. Zum Wählen data.label setzen.</translation>
    </message>
    <message>
        <source>Dropped column %1, which has too many distinct text values, such as %2. Convert dates and values with units to plain numbers; to one-hot encode it, set data.keep.</source>
        <translation>Spalte %1 weggelassen, da sie zu viele verschiedene Texte wie %2 enthält. Datumsangaben und Werte mit Einheit in reine Zahlen umwandeln; für One-Hot-Kodierung data.keep setzen.</translation>
    </message>
    <message>
        <source>Dropped column %1, which looks like a row number or ID. To use it, set data.keep.</source>
        <translation>Spalte %1 weggelassen, da sie wie eine Zeilennummer oder ID aussieht. Um sie zu nutzen, data.keep setzen.</translation>
    </message>
    <message>
        <source>Filled missing values in column %1 with the training mean, starting in line %2 (cells: %3).</source>
        <translation>Fehlende Werte in Spalte %1 mit dem Trainingsmittel gefüllt, zuerst in Zeile %2 (Zellen: %3).</translation>
    </message>
    <message>
        <source>In column %1, %2 and %3 count as different values.</source>
        <translation>In Spalte %1 gelten %2 und %3 als verschiedene Werte.</translation>
    </message>
    <message>
        <source>In column %1, %2 was read as %3. If this is wrong, set data.decimal.</source>
        <translation>In Spalte %1 wurde %2 als %3 gelesen. Falls das falsch ist, data.decimal setzen.</translation>
    </message>
    <message>
        <source>In column %1, %2 was read as %3. To keep both, add the column to data.categorical.</source>
        <translation>In Spalte %1 wurde %2 als %3 gelesen. Um beide zu behalten, die Spalte in data.categorical eintragen.</translation>
    </message>
    <message>
        <source>In column %1, text such as %2 in line %3 counts as missing (cells: %4). To read the column as categories, set data.categorical.</source>
        <translation>In Spalte %1 gilt Text wie %2 in Zeile %3 als fehlend (Zellen: %4). Um die Spalte als Kategorien zu lesen, data.categorical setzen.</translation>
    </message>
    <message>
        <source>In label column %1, class %2 occurs only in line %3.</source>
        <translation>In der Label-Spalte %1 kommt die Klasse %2 nur in Zeile %3 vor.</translation>
    </message>
    <message>
        <source>Input column %1 matches the label one to one, which inflates the accuracy. To leave it out, set data.drop.</source>
        <translation>Die Eingabespalte %1 entspricht dem Label eins zu eins, was die Genauigkeit überhöht. Zum Weglassen data.drop setzen.</translation>
    </message>
    <message>
        <source>Line %1 was read as the header. If it is a sample, set data.header_line to 0.</source>
        <translation>Zeile %1 wurde als Kopfzeile gelesen. Falls sie ein Sample ist, data.header_line auf 0 setzen.</translation>
    </message>
    <message>
        <source>Many lines have the wrong number of fields. Line %1: expected %3, found %2. Check the quotes and data.separator.</source>
        <translation>Viele Zeilen haben die falsche Anzahl Felder. Zeile %1: %3 erwartet, %2 gefunden. Anführungszeichen und data.separator prüfen.</translation>
    </message>
    <message>
        <source>Only version 1 of the table reader (data.reader) accepts this file with these model.layers, so that version is used. The current version reports: %1</source>
        <translation>Nur Version 1 des Tabellenlesers (data.reader) akzeptiert diese Datei mit diesen model.layers, daher wird diese verwendet. Die aktuelle Version meldet: %1</translation>
    </message>
    <message>
        <source>Similar warnings not shown: %1.</source>
        <translation>Ähnliche Warnungen, nicht angezeigt: %1.</translation>
    </message>
    <message>
        <source>Skipped line %1, which looks like a totals row.</source>
        <translation>Zeile %1 übersprungen, da sie wie eine Summenzeile aussieht.</translation>
    </message>
    <message>
        <source>Skipped line %1, which repeats the header.</source>
        <translation>Zeile %1 übersprungen, da sie die Kopfzeile wiederholt.</translation>
    </message>
    <message>
        <source>Skipped line %1: expected %3 fields, found %2.</source>
        <translation>Zeile %1 übersprungen: %3 Felder erwartet, %2 gefunden.</translation>
    </message>
    <message>
        <source>Skipped rows without a label in column %1, starting in line %2 (rows: %3).</source>
        <translation>Zeilen ohne Label in Spalte %1 übersprungen, zuerst Zeile %2 (Zeilen: %3).</translation>
    </message>
    <message>
        <source>Skipped text above the data, starting in line %1 (lines: %2). If this is wrong, set data.header_line.</source>
        <translation>Text über den Daten ab Zeile %1 übersprungen (Zeilen: %2). Falls das falsch ist, data.header_line setzen.</translation>
    </message>
    <message>
        <source>The file contains no data rows.</source>
        <translation>Die Datei enthält keine Datenzeilen.</translation>
    </message>
    <message>
        <source>The file is not text; its format is %1. Save or unpack it as CSV.</source>
        <translation>Die Datei ist kein Text; ihr Format ist %1. Bitte als CSV speichern oder entpacken.</translation>
    </message>
    <message>
        <source>The label, column %1, has only one value. Set data.label to another column, such as %2.</source>
        <translation>Das Label, Spalte %1, hat nur einen Wert. data.label auf eine andere Spalte setzen, etwa %2.</translation>
    </message>
    <message>
        <source>The label, column %1, has too many different values for classification. Set data.label to another column, or for regression set model.loss to mean_squared_error and end model.layers with 1.</source>
        <translation>Das Label, Spalte %1, hat zu viele verschiedene Werte für eine Klassifikation. data.label auf eine andere Spalte setzen oder für Regression model.loss auf mean_squared_error setzen und model.layers mit 1 beenden.</translation>
    </message>
    <message>
        <source>The table has more than %1 columns or inputs.</source>
        <translation>Die Tabelle hat mehr als %1 Spalten oder Eingaben.</translation>
    </message>
    <message>
        <source>The table has more than %1 million values. Use fewer rows or columns.</source>
        <translation>Die Tabelle hat mehr als %1 Millionen Werte. Weniger Zeilen oder Spalten verwenden.</translation>
    </message>
    <message>
        <source>model.layers fits only version 1 of the table reader, so that version is used: the label is the last column, all others are inputs, and every fifth row is a test sample. The current version needs %1 inputs and %2 outputs.</source>
        <translation>model.layers passt nur zu Version 1 des Tabellenlesers, daher wird diese verwendet: Das Label ist die letzte Spalte, alle anderen sind Eingaben, und jede fünfte Zeile ist ein Test-Sample. Die aktuelle Version braucht %1 Eingaben und %2 Ausgaben.</translation>
    </message>
    <message>
        <source>Class %1 has %2 % of the rows, so always predicting it already gives that accuracy.</source>
        <translation>Die Klasse %1 umfasst %2 % der Zeilen. Wer immer sie vorhersagt, erreicht also bereits diese Genauigkeit.</translation>
    </message>
    <message>
        <source>Column %1 mixes units, such as %2 and %3, so it was read as text. To use it as a number, convert it to one unit.</source>
        <translation>Spalte %1 mischt Einheiten, etwa %2 und %3, und wurde daher als Text gelesen. Um sie als Zahl zu verwenden, in eine Einheit umrechnen.</translation>
    </message>
    <message>
        <source>No column is left as an input. Check data.drop.</source>
        <translation>Es bleibt keine Spalte als Eingabe übrig. data.drop prüfen.</translation>
    </message>
    <message>
        <source>No column is left as an input. Dropped as a row number or ID: column %1. To use it, set data.keep.</source>
        <translation>Es bleibt keine Spalte als Eingabe übrig. Als Zeilennummer oder ID weggelassen: Spalte %1. Um sie zu verwenden, data.keep setzen.</translation>
    </message>
    <message>
        <source>No column is left as an input. Dropped for being empty: column %1.</source>
        <translation>Es bleibt keine Spalte als Eingabe übrig. Weggelassen, weil sie leer ist: Spalte %1.</translation>
    </message>
    <message>
        <source>No column is left as an input. Dropped for having only one value: column %1.</source>
        <translation>Es bleibt keine Spalte als Eingabe übrig. Weggelassen, weil sie nur einen Wert hat: Spalte %1.</translation>
    </message>
    <message>
        <source>No column is left as an input. Dropped for having too many distinct text values, such as %2: column %1. Convert text and dates to numbers, or set data.keep to one-hot encode them.</source>
        <translation>Es bleibt keine Spalte als Eingabe übrig. Wegen zu vieler verschiedener Textwerte wie %2 weggelassen: Spalte %1. Texte und Datumsangaben in Zahlen umwandeln oder für eine One-Hot-Kodierung data.keep setzen.</translation>
    </message>
    <message>
        <source>The file is not a delimited table; its format is %1. Save the table as CSV.</source>
        <translation>Die Datei ist keine Tabelle mit Trennzeichen; ihr Format ist %1. Die Tabelle als CSV speichern.</translation>
    </message>
    <message>
        <source>This file and model.layers do not fit version %1 of the table reader (data.reader), so version %2 is used.</source>
        <translation>Diese Datei und model.layers passen nicht zu Version %1 des Tabellenlesers (data.reader), daher wird Version %2 verwendet.</translation>
    </message>
    <message>
        <source>Line %1 has one column, but an input and a label are needed. If the table has more columns, set data.separator.</source>
        <translation>Zeile %1 hat eine Spalte, nötig sind aber eine Eingabe und ein Label. Hat die Tabelle mehr Spalten, data.separator setzen.</translation>
    </message>
</context>
<context>
    <name>TableOverviewText</name>
    <message>
        <source>Column %1</source>
        <translation>Spalte %1</translation>
    </message>
    <message>
        <source>Rows: %L1 for training, %L2 for testing. Inputs: %L3.</source>
        <translation>Zeilen: %L1 zum Trainieren, %L2 zum Testen. Eingaben: %L3.</translation>
    </message>
    <message>
        <source>Regression with one output.</source>
        <translation>Regression mit einer Ausgabe.</translation>
    </message>
    <message>
        <source>This scenario uses version 1 of the table reader. Any change here switches to the current version.</source>
        <translation>Dieses Szenario nutzt Version 1 des Tabellenlesers. Jede Änderung hier wechselt zur aktuellen Version.</translation>
    </message>
    <message>
        <source>Classes (%L1): %2</source>
        <translation>Klassen (%L1): %2</translation>
    </message>
    <message>
        <source>In column %1, %2 was read as %3. If this is wrong, choose the decimal mark above.</source>
        <translation>In Spalte %1 wurde %2 als %3 gelesen. Falls das falsch ist, oben das Dezimalzeichen wählen.</translation>
    </message>
    <message>
        <source>In column %1, text such as %2 in line %3 counts as missing (cells: %4). To read the column as categories, check Categorical.</source>
        <translation>In Spalte %1 gilt Text wie %2 in Zeile %3 als fehlend (Zellen: %4). Um die Spalte als Kategorien zu lesen, „Kategorial“ ankreuzen.</translation>
    </message>
    <message>
        <source>In column %1, %2 was read as %3. To keep both, check Categorical.</source>
        <translation>In Spalte %1 wurde %2 als %3 gelesen. Um beide zu behalten, „Kategorial“ ankreuzen.</translation>
    </message>
    <message>
        <source>Dropped column %1, which looks like a row number or ID. To use it, check its box.</source>
        <translation>Spalte %1 wurde verworfen, da sie wie eine Zeilennummer oder ID aussieht. Zum Verwenden ankreuzen.</translation>
    </message>
    <message>
        <source>Column %1 is an input, but may be a row number or ID. To leave it out, clear its box.</source>
        <translation>Spalte %1 ist eine Eingabe, könnte aber eine Zeilennummer oder ID sein. Zum Weglassen das Häkchen entfernen.</translation>
    </message>
    <message>
        <source>Dropped column %1, which has too many distinct text values, such as %2. Convert dates and values with units to plain numbers; to one-hot encode it, check its box.</source>
        <translation>Spalte %1 wurde verworfen, da sie zu viele verschiedene Textwerte hat, etwa %2. Datumsangaben und Werte mit Einheiten in Zahlen umwandeln; für One-Hot-Kodierung die Spalte ankreuzen.</translation>
    </message>
    <message>
        <source>Column %1 was chosen as the label, but it could also be column %2. Choose under Label.</source>
        <translation>Spalte %1 wurde als Label gewählt, aber Spalte %2 käme auch infrage. Unter „Label“ wählen.</translation>
    </message>
    <message>
        <source>Input column %1 matches the label one to one, which inflates the accuracy. To leave it out, clear its box.</source>
        <translation>Eingabespalte %1 entspricht eins zu eins dem Label, was die Genauigkeit überhöht. Zum Weglassen das Häkchen entfernen.</translation>
    </message>
    <message>
        <source>Line %1 has one column, but an input and a label are needed. Check the separator.</source>
        <translation>Zeile %1 hat eine Spalte, nötig sind aber eine Eingabe und ein Label. Das Trennzeichen prüfen.</translation>
    </message>
    <message>
        <source>Many lines have the wrong number of fields. Line %1: expected %3, found %2. Check the quotes and the separator.</source>
        <translation>Viele Zeilen haben die falsche Anzahl Felder. Zeile %1: %3 erwartet, %2 gefunden. Anführungszeichen und Trennzeichen prüfen.</translation>
    </message>
    <message>
        <source>No column is left as an input. Check the separator and the boxes of the columns.</source>
        <translation>Keine Spalte bleibt als Eingabe. Das Trennzeichen und die Häkchen der Spalten prüfen.</translation>
    </message>
    <message>
        <source>The label, column %1, has only one value. Choose another column under Label, such as %2.</source>
        <translation>Das Label, Spalte %1, hat nur einen Wert. Unter „Label“ eine andere Spalte wählen, etwa %2.</translation>
    </message>
    <message>
        <source>The label, column %1, has too many different values for classification. Choose another column under Label, or Regression under Task.</source>
        <translation>Das Label, Spalte %1, hat zu viele verschiedene Werte für eine Klassifikation. Unter „Label“ eine andere Spalte oder unter „Aufgabe“ Regression wählen.</translation>
    </message>
</context>
<context>
    <name>ThroughputFigure</name>
    <message>
        <source>Throughput</source>
        <translation>Durchsatz</translation>
    </message>
    <message>
        <source>samples/s</source>
        <translation>Samples/s</translation>
    </message>
    <message>
        <source> s</source>
        <translation> s</translation>
    </message>
    <message>
        <source>cluster time</source>
        <translation>Clusterzeit</translation>
    </message>
    <message>
        <source>all workers: %1 samples/s, %2 rounds/s</source>
        <translation>alle Worker: %1 Samples/s, %2 Runden/s</translation>
    </message>
    <message>
        <source>steps/s</source>
        <translation>Schritte/s</translation>
    </message>
    <message>
        <source>per step</source>
        <translation>pro Schritt</translation>
    </message>
    <message>
        <source>moving average</source>
        <translation>gleitendes Mittel</translation>
    </message>
    <message>
        <source>all workers, over time</source>
        <translation>alle Worker, über der Zeit</translation>
    </message>
    <message>
        <source>Start a run to see its throughput.</source>
        <translation>Starten Sie einen Lauf, um seinen Durchsatz zu sehen.</translation>
    </message>
    <message>
        <source>%1-step mean</source>
        <translation>Mittel über %1 Schritte</translation>
    </message>
    <message>
        <source>Cluster time (s)</source>
        <translation>Clusterzeit (s)</translation>
    </message>
    <message>
        <source>Throughput (%1)</source>
        <translation>Durchsatz (%1)</translation>
    </message>
</context>
<context>
    <name>TimelineWords</name>
    <message>
        <source>computing</source>
        <translation>rechnet</translation>
    </message>
    <message>
        <source>sending</source>
        <translation>sendet</translation>
    </message>
    <message>
        <source>updating</source>
        <translation>aktualisiert</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>Warten</translation>
    </message>
    <message>
        <source>finished</source>
        <translation>fertig</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 s</translation>
    </message>
    <message>
        <source>%1 waited %2</source>
        <translation>%1 wartete %2</translation>
    </message>
    <message>
        <source>%1 for %2, which was still computing.</source>
        <translation>%1 auf %2, der noch rechnete.</translation>
    </message>
    <message>
        <source>%1 for %2, which was applying an update.</source>
        <translation>%1 auf %2, der gerade ein Update anwandte.</translation>
    </message>
    <message>
        <source>%1
since %2</source>
        <translation>%1
seit %2</translation>
    </message>
    <message>
        <source>cluster time</source>
        <translation>Clusterzeit</translation>
    </message>
    <message>
        <source>%1
%2 % computing, %3 % sending, %4 % updating, %5 % waiting</source>
        <translation>%1
%2 % Rechnen, %3 % Senden, %4 % Aktualisieren, %5 % Warten</translation>
    </message>
    <message>
        <source>%1 for a message in transit from %2.</source>
        <translation>%1 auf eine Nachricht von %2, die unterwegs war.</translation>
    </message>
    <message>
        <source>%1 until enough workers were ready.</source>
        <translation>%1, bis genug Worker fertig waren.</translation>
    </message>
    <message>
        <source>%1
start %2, duration %3</source>
        <translation>%1
Beginn bei %2, Dauer %3</translation>
    </message>
    <message>
        <source>%1, steps %L2 to %L3</source>
        <translation>%1, Schritte %L2 bis %L3</translation>
    </message>
    <message>
        <source>Dashed vertical line: a fault or setting change took effect.</source>
        <translation>Gestrichelte senkrechte Linie: eine Störung oder geänderte Einstellung begann zu wirken.</translation>
    </message>
    <message>
        <source>Line between lanes: a message (visible when zoomed in).</source>
        <translation>Linie zwischen Spuren: eine Nachricht (beim Vergrößern sichtbar).</translation>
    </message>
    <message>
        <source>%1
No single worker was last.</source>
        <translation>%1
Kein einzelner Worker war Letzter.</translation>
    </message>
    <message>
        <source>%1 until enough workers were ready; the last to finish computing was %2.</source>
        <translation>%1, bis genug Worker fertig waren; als Letzter wurde %2 fertig.</translation>
    </message>
    <message>
        <source>A bar at the end of a message line shows how uncertain the arrival time is. The machines&apos; clocks are not exactly in sync.</source>
        <translation>Balken am Ende einer Nachrichtenlinie: Unsicherheit der Ankunftszeit, weil die Uhren der Rechner abweichen.</translation>
    </message>
    <message>
        <source>step axis</source>
        <translation>Schrittachse</translation>
    </message>
    <message>
        <source>Order in which workers finished computing in %1: %2.</source>
        <translation>Reihenfolge, in der die Worker in %1 fertig gerechnet haben: %2.</translation>
    </message>
    <message>
        <source>%1
%2 finished last, %3 later than %4.</source>
        <translation>%1
%2 kam als Letzter, %3 nach %4.</translation>
    </message>
    <message>
        <source>Drag the cursor to move within a step.</source>
        <translation>Ziehen Sie den Cursor, um sich innerhalb eines Schritts zu bewegen.</translation>
    </message>
    <message>
        <source>%1 for %2, whose link was busy.</source>
        <translation>%1 auf %2, dessen Link belegt war.</translation>
    </message>
    <message>
        <source>%1 for %2, which was sending.</source>
        <translation>%1 auf %2, der gerade sendete.</translation>
    </message>
    <message>
        <source>%1 for its own message to reach %2.</source>
        <translation>%1, bis die eigene Nachricht %2 erreichte.</translation>
    </message>
    <message>
        <source>%1 for %2, whose message to %3 was in transit.</source>
        <translation>%1 auf %2, dessen Nachricht an %3 unterwegs war.</translation>
    </message>
    <message>
        <source>%1; the run file does not show for whom.</source>
        <translation>%1; die Laufdatei zeigt nicht, auf wen.</translation>
    </message>
    <message>
        <source>%1 for %2.</source>
        <translation>%1 auf %2.</translation>
    </message>
    <message>
        <source>%1
%2 % computing, %3 % sending or receiving, %4 % updating, %5 % waiting</source>
        <translation>%1
%2 % Rechnen, %3 % Senden oder Empfangen, %4 % Aktualisieren, %5 % Warten</translation>
    </message>
    <message>
        <source>Grey: computing. Blue: sending, or a server receiving. Yellow: waiting.</source>
        <translation>Grau: rechnet. Blau: sendet, oder ein Server empfängt. Gelb: wartet.</translation>
    </message>
    <message>
        <source>Click a wait to see whom the node waits for. Scroll to zoom, drag to pan, double-click to reset.</source>
        <translation>Klick auf eine Wartezeit zeigt, auf wen der Knoten wartet. Mausrad: zoomen; Ziehen: verschieben; Doppelklick: zurücksetzen.</translation>
    </message>
    <message>
        <source>In %1, the workers compute for %2 of their time, send for %3 and wait for %4</source>
        <translation>In %1 rechnen die Worker %2 ihrer Zeit, senden %3 und warten %4</translation>
    </message>
    <message>
        <source>%1; the waits range from %2 (%3) to %4 (%5).</source>
        <translation>%1; die Wartezeiten reichen von %2 (%3) bis %4 (%5).</translation>
    </message>
</context>
<context>
    <name>TotalsFigures</name>
    <message>
        <source>Bytes sent per node</source>
        <translation>Gesendete Bytes pro Knoten</translation>
    </message>
    <message>
        <source>node</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>sent</source>
        <translation>gesendet</translation>
    </message>
    <message>
        <source>waits %1</source>
        <translation>wartet %1</translation>
    </message>
    <message>
        <source>seconds</source>
        <translation>Sekunden</translation>
    </message>
    <message>
        <source>Who waits for whom</source>
        <translation>Wer auf wen wartet</translation>
    </message>
    <message>
        <source>rows: who waited</source>
        <translation>Zeilen: wer wartete</translation>
    </message>
    <message>
        <source>columns: for whom</source>
        <translation>Spalten: auf wen</translation>
    </message>
    <message>
        <source>Order of arrival</source>
        <translation>Reihenfolge der Ankunft</translation>
    </message>
    <message>
        <source>rows: worker</source>
        <translation>Zeilen: Worker</translation>
    </message>
    <message>
        <source>last</source>
        <translation>Letzter</translation>
    </message>
    <message>
        <source>first</source>
        <translation>Erster</translation>
    </message>
    <message>
        <source>milliseconds</source>
        <translation>Millisekunden</translation>
    </message>
    <message>
        <source>microseconds</source>
        <translation>Mikrosekunden</translation>
    </message>
    <message>
        <source>%1 waited</source>
        <translation>%1 gewartet</translation>
    </message>
    <message>
        <source>Start a run to see the payload sent by each node.</source>
        <translation>Starten Sie einen Lauf, um die gesendeten Nutzdaten pro Knoten zu sehen.</translation>
    </message>
    <message>
        <source>Start a run to see how long each node waits for each other node.</source>
        <translation>Starten Sie einen Lauf, um zu sehen, wie lange jeder Knoten auf jeden anderen wartet.</translation>
    </message>
    <message>
        <source>Start a run to see the order in which workers finish their gradients.</source>
        <translation>Starten Sie einen Lauf, um zu sehen, in welcher Reihenfolge die Worker fertig werden.</translation>
    </message>
    <message>
        <source>This chart needs at least two workers.</source>
        <translation>Dieses Diagramm braucht mindestens zwei Worker.</translation>
    </message>
    <message numerus="yes">
        <source>over %n step(s)</source>
        <translation>
            <numerusform>über %n Schritt</numerusform>
            <numerusform>über %n Schritte</numerusform>
        </translation>
    </message>
    <message>
        <source>columns: finishing position</source>
        <translation>Spalten: Platz in der Reihenfolge</translation>
    </message>
    <message>
        <source>steps</source>
        <translation>Schritte</translation>
    </message>
    <message>
        <source>formula: %1 per worker per step</source>
        <translation>Formel: %1 pro Worker und Schritt</translation>
    </message>
    <message>
        <source>theoretical</source>
        <translation>geschlossene Formel</translation>
    </message>
    <message>
        <source>W: gradient size; w: workers</source>
        <translation>W: Gradientengröße; w: Worker</translation>
    </message>
    <message>
        <source>f: last FSDP unit&apos;s fraction of the model</source>
        <translation>f: Anteil der letzten FSDP-Einheit am Modell</translation>
    </message>
    <message>
        <source>H: local steps per allreduce</source>
        <translation>H: lokale Schritte pro Allreduce</translation>
    </message>
    <message>
        <source>whole run</source>
        <translation>ganzer Lauf</translation>
    </message>
    <message>
        <source>so far</source>
        <translation>bisher</translation>
    </message>
    <message>
        <source>formula for the busiest worker</source>
        <translation>Formel für den am stärksten belasteten Worker</translation>
    </message>
    <message>
        <source>When the model is split, the schedule sets the order in which workers finish.</source>
        <translation>Bei einem aufgeteilten Modell bestimmt der Schedule, in welcher Reihenfolge die Worker fertig werden.</translation>
    </message>
    <message>
        <source>p: compressed gradient size; w: workers</source>
        <translation>p: Größe des komprimierten Gradienten; w: Worker</translation>
    </message>
    <message>
        <source>k: accumulated batches</source>
        <translation>k: akkumulierte Batches</translation>
    </message>
    <message>
        <source>the formula omits model synchronization</source>
        <translation>die Formel lässt die Modellsynchronisierung aus</translation>
    </message>
    <message>
        <source>the formula omits faults</source>
        <translation>die Formel lässt Störungen aus</translation>
    </message>
    <message>
        <source>Payload sent (%1)</source>
        <translation>Gesendete Nutzlast (%1)</translation>
    </message>
    <message>
        <source>waiting, %1</source>
        <translation>Warten, %1</translation>
    </message>
    <message>
        <source>Time per worker</source>
        <translation>Zeit pro Worker</translation>
    </message>
    <message>
        <source>Start a run to see how long each worker computes, sends and waits.</source>
        <translation>Starten Sie einen Lauf, um zu sehen, wie lange jeder Worker rechnet, sendet und wartet.</translation>
    </message>
    <message>
        <source>marked as stragglers: %1</source>
        <translation>als Straggler markiert: %1</translation>
    </message>
    <message>
        <source>Share of the run (%)</source>
        <translation>Anteil am Lauf (%)</translation>
    </message>
    <message>
        <source>since the change at %1</source>
        <translation>seit der Änderung bei %1</translation>
    </message>
    <message>
        <source>from %1 to %2</source>
        <translation>von %1 bis %2</translation>
    </message>
    <message>
        <source>Fewer than two steps have ended in this time.</source>
        <translation>In dieser Zeit wurden weniger als zwei Schritte beendet.</translation>
    </message>
    <message>
        <source>Share of the time (%)</source>
        <translation>Anteil der Zeit (%)</translation>
    </message>
    <message>
        <source>payload in %1</source>
        <translation>Nutzdaten in %1</translation>
    </message>
    <message>
        <source>, whole run</source>
        <translation>, ganzer Lauf</translation>
    </message>
    <message>
        <source>, whole run so far</source>
        <translation>, bisheriger Lauf</translation>
    </message>
    <message>
        <source>steps with a gradient from every worker: %L1</source>
        <translation>Schritte mit einem Gradienten von jedem Worker: %L1</translation>
    </message>
    <message>
        <source>link busy %1</source>
        <translation>Link belegt %1</translation>
    </message>
    <message>
        <source>idle %1</source>
        <translation>frei %1</translation>
    </message>
    <message>
        <source>during the stall</source>
        <translation>während des Stillstands</translation>
    </message>
    <message>
        <source>blocked</source>
        <translation>blockiert</translation>
    </message>
</context>
<context>
    <name>Tried</name>
    <message>
        <source>%1 per step</source>
        <translation>%1 pro Schritt</translation>
    </message>
    <message>
        <source>%1 per epoch</source>
        <translation>%1 pro Epoche</translation>
    </message>
    <message>
        <source>fault: no time given</source>
        <translation>Störung: keine Zeitangabe</translation>
    </message>
    <message>
        <source>measuring …</source>
        <translation>wird gemessen …</translation>
    </message>
    <message>
        <source>%1 stale, %2 skipped</source>
        <translation>%1 veraltet, %2 ausgelassen</translation>
    </message>
    <message>
        <source>epochs count rounds, not samples</source>
        <translation>Epochen zählen Runden statt Samples</translation>
    </message>
    <message>
        <source>per epoch</source>
        <translation>pro Epoche</translation>
    </message>
    <message>
        <source>per step</source>
        <translation>pro Schritt</translation>
    </message>
    <message>
        <source>Predicted: %1</source>
        <translation>Vorhergesagt: %1</translation>
    </message>
    <message>
        <source>The median worker computes for %1, sends for %2 and waits for %3.</source>
        <translation>Der Median-Worker rechnet %1, sendet %2 und wartet %3.</translation>
    </message>
    <message>
        <source>Tried</source>
        <translation>Versuche</translation>
    </message>
    <message>
        <source>Each run and each change adds a row.</source>
        <translation>Jeder Lauf und jede Änderung ergibt eine Zeile.</translation>
    </message>
    <message>
        <source>time %1</source>
        <translation>Zeit %1</translation>
    </message>
    <message>
        <source>predicted</source>
        <translation>vorhergesagt</translation>
    </message>
    <message>
        <source>bars show the median worker</source>
        <translation>die Balken zeigen den Median-Worker</translation>
    </message>
    <message>
        <source>; then </source>
        <translation>; dann </translation>
    </message>
    <message>
        <source>The last %1 of %2 rows – %3.</source>
        <translation>Die letzten %1 von %2 Zeilen – %3.</translation>
    </message>
    <message>
        <source>%1× as fast as %2</source>
        <translation>%1× so schnell wie %2</translation>
    </message>
    <message>
        <source>%1× as long as %2</source>
        <translation>%1× so lang wie %2</translation>
    </message>
    <message>
        <source>%1 % less than %2</source>
        <translation>%1 % weniger als %2</translation>
    </message>
    <message>
        <source>%1 % more than %2</source>
        <translation>%1 % mehr als %2</translation>
    </message>
    <message>
        <source>with %1</source>
        <translation>bei „%1“</translation>
    </message>
    <message>
        <source>the same as %1</source>
        <translation>so lange wie %1</translation>
    </message>
    <message>
        <source>before the stall</source>
        <translation>vor dem Stillstand</translation>
    </message>
    <message>
        <source>1/%1 as much as %2</source>
        <translation>1/%1 so viel wie %2</translation>
    </message>
    <message>
        <source>%1× as much as %2</source>
        <translation>%1× so viel wie %2</translation>
    </message>
    <message>
        <source>Row %1</source>
        <translation>Zeile %1</translation>
    </message>
    <message>
        <source>Rows %1</source>
        <translation>Zeilen %1</translation>
    </message>
    <message>
        <source>The baseline has no result yet, so there is no factor.</source>
        <translation>Die Vergleichsbasis hat noch kein Ergebnis, daher gibt es keinen Faktor.</translation>
    </message>
    <message>
        <source>The baseline takes %1, but for other work, so there is no factor.</source>
        <translation>Die Vergleichsbasis braucht %1, aber für andere Arbeit, daher gibt es keinen Faktor.</translation>
    </message>
    <message>
        <source>choose a baseline</source>
        <translation>Vergleichsbasis wählen</translation>
    </message>
    <message>
        <source>always</source>
        <translation>immer</translation>
    </message>
    <message>
        <source>baseline: always %1</source>
        <translation>Vergleichsbasis: immer %1</translation>
    </message>
    <message>
        <source>baseline: %1</source>
        <translation>Vergleichsbasis: %1</translation>
    </message>
    <message>
        <source>The baseline fits.</source>
        <translation>Die Vergleichsbasis passt in den Speicher.</translation>
    </message>
    <message>
        <source>throughput</source>
        <translation>Durchsatz</translation>
    </message>
    <message>
        <source>The baseline does not fit: it needs %1.</source>
        <translation>Die Vergleichsbasis passt nicht: Sie braucht %1.</translation>
    </message>
    <message>
        <source>Fits: %1 of %2, at %3</source>
        <translation>Passt: %1 von %2, bei %3</translation>
    </message>
    <message>
        <source>Tight fit: %1 of %2, at %3</source>
        <translation>Passt knapp: %1 von %2, bei %3</translation>
    </message>
    <message>
        <source>Out of memory: needs %1, and a GPU has %2</source>
        <translation>Zu wenig Speicher: %1 nötig, eine GPU hat %2</translation>
    </message>
    <message>
        <source>That is without activations.</source>
        <translation>Das gilt ohne Aktivierungen.</translation>
    </message>
    <message>
        <source>The baseline does not fit either.</source>
        <translation>Auch die Vergleichsbasis passt nicht.</translation>
    </message>
    <message>
        <source>out of memory</source>
        <translation>zu wenig Speicher</translation>
    </message>
    <message>
        <source>Memory is tight: %1 of %2, depending on fused kernels.</source>
        <translation>Der Speicher ist knapp: %1 von %2, je nach fusionierten Kerneln.</translation>
    </message>
    <message>
        <source>The difference is within the estimate&apos;s error.</source>
        <translation>Der Unterschied liegt innerhalb des Schätzfehlers.</translation>
    </message>
    <message>
        <source>A measured time is not compared with an emulated one.</source>
        <translation>Eine gemessene Zeit wird nicht mit einer emulierten verglichen.</translation>
    </message>
    <message>
        <source>%1× slower than %2</source>
        <translation>%1× langsamer als %2</translation>
    </message>
    <message>
        <source>Weights, gradients and optimizer state take %1, and activations %2.</source>
        <translation>Gewichte, Gradienten und Optimiererzustand brauchen %1, Aktivierungen %2.</translation>
    </message>
    <message>
        <source>the first run</source>
        <translation>der erste Lauf</translation>
    </message>
    <message>
        <source>Memory is tight: %1 of %2 with fused kernels, but %3 without.</source>
        <translation>Der Speicher ist knapp: %1 von %2 mit fusionierten Kerneln, aber %3 ohne.</translation>
    </message>
    <message>
        <source>%1 for %2 tokens (%3)</source>
        <translation>%1 für %2 Tokens (%3)</translation>
    </message>
    <message>
        <source>The baseline may just fit.</source>
        <translation>Die Vergleichsbasis passt vielleicht knapp.</translation>
    </message>
    <message>
        <source>%1, until the run failed</source>
        <translation>%1, bis der Lauf scheiterte</translation>
    </message>
    <message>
        <source>It ended after %1: %2.</source>
        <translation>Er endete nach %1: %2.</translation>
    </message>
    <message>
        <source>The first run failed after %1: %2.</source>
        <translation>Der erste Lauf scheiterte nach %1: %2.</translation>
    </message>
    <message>
        <source>The first run&apos;s time counts only after its change at %1.</source>
        <translation>Die Zeit des ersten Laufs zählt erst ab seiner Änderung bei %1.</translation>
    </message>
    <message>
        <source>This time counts only after the change at %1.</source>
        <translation>Diese Zeit zählt erst ab der Änderung bei %1.</translation>
    </message>
    <message>
        <source>%n point less than %1</source>
        <translation>%n Punkt weniger als %1</translation>
    </message>
    <message>
        <source>%n points less than %1</source>
        <translation>%n Punkte weniger als %1</translation>
    </message>
    <message>
        <source>%n point more than %1</source>
        <translation>%n Punkt mehr als %1</translation>
    </message>
    <message>
        <source>%n points more than %1</source>
        <translation>%n Punkte mehr als %1</translation>
    </message>
</context>
<context>
    <name>UnitText</name>
    <message>
        <source>%1 epochs</source>
        <translation>%1 Epochen</translation>
    </message>
    <message>
        <source>%n sample</source>
        <translation>%n Sample</translation>
    </message>
    <message>
        <source>%n samples</source>
        <translation>%n Samples</translation>
    </message>
    <message>
        <source>%n step</source>
        <translation>%n Schritt</translation>
    </message>
    <message>
        <source>%n steps</source>
        <translation>%n Schritte</translation>
    </message>
    <message>
        <source>%n epoch</source>
        <translation>%n Epoche</translation>
    </message>
    <message>
        <source>%n epochs</source>
        <translation>%n Epochen</translation>
    </message>
    <message>
        <source>%n round</source>
        <translation>%n Runde</translation>
    </message>
    <message>
        <source>%n rounds</source>
        <translation>%n Runden</translation>
    </message>
    <message>
        <source>%n worker</source>
        <translation>%n Worker</translation>
    </message>
    <message>
        <source>%n workers</source>
        <translation>%n Worker</translation>
    </message>
    <message>
        <source>%n server</source>
        <translation>%n Server</translation>
    </message>
    <message>
        <source>%n servers</source>
        <translation>%n Server</translation>
    </message>
</context>
<context>
    <name>Validation</name>
    <message>
        <source>Install the package dataset-fashion-mnist first.</source>
        <translation>Installieren Sie zuerst das Paket dataset-fashion-mnist.</translation>
    </message>
    <message>
        <source>There is no readable file “%1”.</source>
        <translation>Es gibt keine lesbare Datei „%1“.</translation>
    </message>
    <message>
        <source>“%1” must be a folder with the IDX files of one dataset.</source>
        <translation>„%1“ muss ein Ordner mit den IDX-Dateien eines Datensatzes sein.</translation>
    </message>
</context>
<context>
    <name>VerdictText</name>
    <message>
        <source>Checking the code …</source>
        <translation>Code wird geprüft …</translation>
    </message>
    <message>
        <source>The check could not run</source>
        <translation>Die Prüfung konnte nicht ausgeführt werden</translation>
    </message>
    <message numerus="yes">
        <source>✗ Not correct with %n worker(s)</source>
        <translation>
            <numerusform>✗ Nicht korrekt mit %n Worker</numerusform>
            <numerusform>✗ Nicht korrekt mit %n Workern</numerusform>
        </translation>
    </message>
    <message>
        <source>✓ Correct for 1 to 8 workers</source>
        <translation>✓ Korrekt für 1 bis 8 Worker</translation>
    </message>
    <message>
        <source>! Correct result</source>
        <translation>! Korrektes Ergebnis</translation>
    </message>
    <message>
        <source>%1, %2 of %3 points</source>
        <translation>%1, %2 von %3 Punkten</translation>
    </message>
</context>
<context>
    <name>WaitCause</name>
    <message>
        <source>straggler</source>
        <translation>Straggler</translation>
    </message>
    <message>
        <source>link</source>
        <translation>Link</translation>
    </message>
    <message>
        <source>barrier</source>
        <translation>Barriere</translation>
    </message>
    <message>
        <source>unexplained</source>
        <translation>unerklärt</translation>
    </message>
    <message>
        <source>server queue</source>
        <translation>Server-Queue</translation>
    </message>
    <message>
        <source>pipeline bubble</source>
        <translation>Pipeline-Blase</translation>
    </message>
    <message>
        <source>gradient computation</source>
        <translation>Gradientenberechnung</translation>
    </message>
</context>
<context>
    <name>WhatIfFigure</name>
    <message>
        <source>%1, before</source>
        <translation>%1, vorher</translation>
    </message>
    <message>
        <source>%1, approximate</source>
        <translation>%1, Näherung</translation>
    </message>
    <message>
        <source>%1, out of memory</source>
        <translation>%1, Speicher reicht nicht</translation>
    </message>
    <message>
        <source>%1, target not reached</source>
        <translation>%1, Ziel nicht erreicht</translation>
    </message>
    <message numerus="yes">
        <source>not in %n epoch(s)</source>
        <translation>
            <numerusform>nicht in %n Epoche</numerusform>
            <numerusform>nicht in %n Epochen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n seed(s) reached the target</source>
        <translation>
            <numerusform>%n Seed erreichte das Ziel</numerusform>
            <numerusform>%n Seeds erreichten das Ziel</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1, %2: %3 (%n run(s))</source>
        <translation>
            <numerusform>%1, %2: %3 (%n Lauf)</numerusform>
            <numerusform>%1, %2: %3 (%n Läufe)</numerusform>
        </translation>
    </message>
    <message>
        <source>equal at %1</source>
        <translation>gleich bei %1</translation>
    </message>
    <message>
        <source>Means of 5 seeds, with 95 % intervals.</source>
        <translation>Mittel aus 5 Seeds, mit 95-%-Intervallen.</translation>
    </message>
    <message>
        <source>Band: with and without fused kernels.</source>
        <translation>Band: mit und ohne fusionierte Kernel.</translation>
    </message>
    <message>
        <source>Points: runs.</source>
        <translation>Punkte: Läufe.</translation>
    </message>
    <message>
        <source>Faint: before the last change.</source>
        <translation>Blass: vor der letzten Änderung.</translation>
    </message>
    <message>
        <source>Time to %1 accuracy</source>
        <translation>Zeit bis %1 Genauigkeit</translation>
    </message>
    <message>
        <source>finding</source>
        <translation>Befund</translation>
    </message>
    <message>
        <source>%1 steps per point</source>
        <translation>%1 Schritte pro Punkt</translation>
    </message>
    <message>
        <source>%1 to %2 steps per point</source>
        <translation>%1 bis %2 Schritte pro Punkt</translation>
    </message>
    <message>
        <source>predicted by formula or simulation</source>
        <translation>mit Formel oder Simulation vorhergesagt</translation>
    </message>
    <message>
        <source>crossover</source>
        <translation>Schnittpunkt</translation>
    </message>
    <message>
        <source>clear difference</source>
        <translation>deutlicher Unterschied</translation>
    </message>
    <message>
        <source>beats one worker</source>
        <translation>schlägt einen Worker</translation>
    </message>
    <message>
        <source>near the best value</source>
        <translation>nahe am besten Wert</translation>
    </message>
    <message>
        <source>still meets the threshold</source>
        <translation>hält die Schwelle noch ein</translation>
    </message>
    <message>
        <source>still fits into memory</source>
        <translation>passt noch in den Speicher</translation>
    </message>
    <message>
        <source>GPU memory: %1</source>
        <translation>GPU-Speicher: %1</translation>
    </message>
    <message>
        <source>threshold: %1</source>
        <translation>Schwelle: %1</translation>
    </message>
    <message>
        <source>Means of 5 seeds.</source>
        <translation>Mittelwerte von 5 Seeds.</translation>
    </message>
</context>
<context>
    <name>WhatIfText</name>
    <message>
        <source>%1 % more</source>
        <translation>%1 % mehr</translation>
    </message>
    <message>
        <source>%1 % less</source>
        <translation>%1 % weniger</translation>
    </message>
    <message>
        <source>%1 already runs at normal speed. An epoch takes %2.</source>
        <translation>%1 läuft bereits mit normalem Tempo. Eine Epoche dauert %2.</translation>
    </message>
    <message>
        <source>The simulation failed: %1</source>
        <translation>Die Simulation ist fehlgeschlagen: %1</translation>
    </message>
    <message numerus="yes">
        <source>(Based on simulations of %n step(s).)</source>
        <translation>
            <numerusform>(Basiert auf Simulationen mit %n Schritt.)</numerusform>
            <numerusform>(Basiert auf Simulationen mit %n Schritten.)</numerusform>
        </translation>
    </message>
    <message>
        <source>This simulation requires a scenario with network emulation enabled.</source>
        <translation>Diese Simulation erfordert ein Szenario mit emuliertem Netz.</translation>
    </message>
    <message>
        <source>The compute time per batch is unknown. Run this scenario once to measure it, or set a fixed compute time.</source>
        <translation>Die Rechenzeit pro Batch ist unbekannt. Führen Sie das Szenario einmal aus, um sie zu messen, oder geben Sie eine feste Rechenzeit an.</translation>
    </message>
    <message>
        <source>If %1 were not slow, an epoch would take %2 instead of %3 (%4).</source>
        <translation>Wäre %1 nicht langsam, dauerte eine Epoche %2 statt %3: %4.</translation>
    </message>
    <message>
        <source>Timing is random, and these times are for one seed.</source>
        <translation>Die Zeiten sind zufällig und gelten hier für einen Seed.</translation>
    </message>
</context>
<context>
    <name>WinHint</name>
    <message>
        <source>%1 between racks</source>
        <translation>%1 zwischen Racks</translation>
    </message>
    <message>
        <source>%1 with %2</source>
        <translation>%1 und %2</translation>
    </message>
    <message>
        <source>%1 layers</source>
        <translation>%1 Schichten</translation>
    </message>
    <message>
        <source>Try %1.</source>
        <translation>Ausprobieren: %1.</translation>
    </message>
</context>
<context>
    <name>Workload</name>
    <message>
        <source>%1 cannot be forked.</source>
        <translation>%1 lässt sich nicht abzweigen.</translation>
    </message>
    <message>
        <source>%1 has its own communication.</source>
        <translation>%1 hat eine eigene Kommunikation.</translation>
    </message>
    <message>
        <source>%1 has its own model and algorithm. To change them, edit the script and run it again.</source>
        <translation>%1 hat ein eigenes Modell und einen eigenen Algorithmus. Um sie zu ändern, bearbeiten Sie das Skript und führen es erneut aus.</translation>
    </message>
    <message>
        <source>%1 has no cost model for GPUs.</source>
        <translation>%1 hat kein Kostenmodell für GPUs.</translation>
    </message>
    <message>
        <source>%1 has no epochs.</source>
        <translation>%1 hat keine Epochen.</translation>
    </message>
    <message>
        <source>%1 has no known batch size.</source>
        <translation>%1 hat keine bekannte Batchgröße.</translation>
    </message>
    <message>
        <source>%1 has no known memory use.</source>
        <translation>%1 hat keinen bekannten Speicherbedarf.</translation>
    </message>
    <message>
        <source>%1 has no performance model. Simulate it to try it on another cluster.</source>
        <translation>%1 hat kein Leistungsmodell. Eine Simulation zeigt das Verhalten auf einem anderen Cluster.</translation>
    </message>
    <message>
        <source>%1 has no tokens.</source>
        <translation>%1 hat keine Token.</translation>
    </message>
    <message>
        <source>%1 has no weights, loss or accuracy, and can only be simulated.</source>
        <translation>%1 hat weder Gewichte noch Loss oder Genauigkeit und lässt sich nur simulieren.</translation>
    </message>
    <message>
        <source>A run with Python code</source>
        <translation>Ein Lauf mit Python-Code</translation>
    </message>
    <message>
        <source>A timing study</source>
        <translation>Eine Zeitstudie</translation>
    </message>
    <message>
        <source>A timing study of a transformer</source>
        <translation>Die Zeitstudie eines Transformers</translation>
    </message>
    <message>
        <source>The built-in MLP</source>
        <translation>Das eingebaute MLP</translation>
    </message>
    <message>
        <source>The recording of a PyTorch script</source>
        <translation>Die Aufzeichnung eines PyTorch-Skripts</translation>
    </message>
</context>
<context>
    <name>main</name>
    <message>
        <source>Unknown built-in scenario &quot;%1&quot;. Available: %2.</source>
        <translation>Unbekanntes mitgeliefertes Szenario „%1“. Verfügbar: %2.</translation>
    </message>
    <message>
        <source>Cannot write the screenshot to %1.</source>
        <translation>Das Bildschirmfoto kann nicht nach %1 geschrieben werden.</translation>
    </message>
    <message>
        <source>The window appeared after %1 ms. Longest stall: %2 ms. Stalls above %3 ms: %4.</source>
        <translation>Das Fenster erschien nach %1 ms. Längste Blockierung: %2 ms. Blockierungen über %3 ms: %4.</translation>
    </message>
</context>
<context>
    <name>ringside::AboutBox</name>
    <message>
        <source>About Ringside</source>
        <translation>Über Ringside</translation>
    </message>
    <message>
        <source>&amp;Copy system information</source>
        <translation>&amp;Systeminformationen kopieren</translation>
    </message>
    <message>
        <source>Ringside %1</source>
        <translation>Ringside %1</translation>
    </message>
    <message>
        <source>Watch distributed training happen.</source>
        <translation>Verteiltem Training zusehen.</translation>
    </message>
    <message>
        <source>Free software: GNU General Public License, version 3 or later.
Fashion-MNIST images: Zalando SE, MIT licence.</source>
        <translation>Freie Software: GNU General Public License, Version 3 oder später.
Fashion-MNIST-Bilder: Zalando SE, MIT-Lizenz.</translation>
    </message>
    <message>
        <source>Reading library versions …</source>
        <translation>Bibliotheksversionen werden gelesen …</translation>
    </message>
</context>
<context>
    <name>ringside::ActBars</name>
    <message>
        <source>%1, part %2 of %3</source>
        <translation>%1, Teil %2 von %3</translation>
    </message>
</context>
<context>
    <name>ringside::AdvicePanel</name>
    <message>
        <source>Each row replays the recording of the script with one change.</source>
        <translation>Jede Zeile spielt die Aufzeichnung des Skripts mit einer Änderung ab.</translation>
    </message>
    <message>
        <source>All changes</source>
        <translation>Alle Änderungen</translation>
    </message>
    <message>
        <source>What would help most</source>
        <translation>Was am meisten hilft</translation>
    </message>
    <message>
        <source>This does not fit into memory. Layouts shows what does.</source>
        <translation>Das passt nicht in den Speicher. „Layouts“ zeigt, was passt.</translation>
    </message>
    <message>
        <source>* changes the training. Dashed bars are simulated, and solid ones are runs.</source>
        <translation>* verändert das Training. Gestrichelte Balken sind simuliert, gefüllte sind Läufe.</translation>
    </message>
    <message>
        <source>Provisional, until the simulations have finished …</source>
        <translation>Vorläufig, bis die Simulationen fertig sind …</translation>
    </message>
</context>
<context>
    <name>ringside::AnswerBook</name>
    <message>
        <source>Could not save your answer: %1</source>
        <translation>Ihre Antwort konnte nicht gespeichert werden: %1</translation>
    </message>
    <message>
        <source>Cannot switch students because the answers of %1 could not be saved: %2</source>
        <translation>Die Person kann nicht gewechselt werden, weil die Antworten von %1 nicht gespeichert werden konnten: %2</translation>
    </message>
</context>
<context>
    <name>ringside::AnswerBox</name>
    <message>
        <source>%1 (correct)</source>
        <translation>%1 (richtig)</translation>
    </message>
    <message>
        <source>%1 (your answer)</source>
        <translation>%1 (Ihre Antwort)</translation>
    </message>
</context>
<context>
    <name>ringside::Appearance</name>
    <message>
        <source>&amp;Theme</source>
        <translation>&amp;Farbschema</translation>
    </message>
    <message>
        <source>&amp;System</source>
        <translation>&amp;System</translation>
    </message>
    <message>
        <source>&amp;Light</source>
        <translation>&amp;Hell</translation>
    </message>
    <message>
        <source>&amp;Dark</source>
        <translation>&amp;Dunkel</translation>
    </message>
</context>
<context>
    <name>ringside::ArchitectureBox</name>
    <message>
        <source>Other allreduce algorithms</source>
        <translation>Weitere Allreduce-Algorithmen</translation>
    </message>
    <message>
        <source>Less synchronization</source>
        <translation>Weniger Synchronisation</translation>
    </message>
    <message>
        <source>Architecture</source>
        <translation>Architektur</translation>
    </message>
    <message>
        <source>Splitting the model</source>
        <translation>Modell aufteilen</translation>
    </message>
</context>
<context>
    <name>ringside::AudienceKeys</name>
    <message>
        <source>Votes for %1: type the count, then Enter</source>
        <translation>Stimmen für %1: Anzahl tippen, dann Eingabetaste</translation>
    </message>
    <message>
        <source>V: vote again</source>
        <translation>V: erneut abstimmen</translation>
    </message>
    <message>
        <source>Page Down: next</source>
        <translation>Bild ab: weiter</translation>
    </message>
    <message>
        <source>Esc: presenter console</source>
        <translation>Esc: Referentenkonsole</translation>
    </message>
    <message>
        <source>Page Down: next lesson</source>
        <translation>Bild ab: nächste Lektion</translation>
    </message>
</context>
<context>
    <name>ringside::AutoCalibration</name>
    <message>
        <source>Cannot write %1.</source>
        <translation>%1 kann nicht geschrieben werden.</translation>
    </message>
    <message>
        <source>No prediction is available because the calibration failed: %1</source>
        <translation>Keine Vorhersage verfügbar, weil die Kalibrierung fehlschlug: %1</translation>
    </message>
    <message>
        <source>Calibrating this computer to predict epoch times: %1 %</source>
        <translation>Dieser Rechner wird für die Vorhersage kalibriert: %1 %</translation>
    </message>
    <message>
        <source>The computer was busy during the calibration, so predicted times may be too long.</source>
        <translation>Der Rechner war während der Kalibrierung ausgelastet. Vorhergesagte Zeiten können daher zu lang sein.</translation>
    </message>
    <message>
        <source>Calibrate again</source>
        <translation>Erneut kalibrieren</translation>
    </message>
</context>
<context>
    <name>ringside::BaselineButton</name>
    <message>
        <source>Choose what the result is compared with</source>
        <translation>Wählen, womit das Ergebnis verglichen wird</translation>
    </message>
    <message>
        <source>Baseline</source>
        <translation>Vergleichsbasis</translation>
    </message>
</context>
<context>
    <name>ringside::CalculationLine</name>
    <message>
        <source>Calculation</source>
        <translation>Rechnung</translation>
    </message>
</context>
<context>
    <name>ringside::ChartColumn</name>
    <message>
        <source>seconds</source>
        <translation>Sekunden</translation>
    </message>
    <message>
        <source>epochs</source>
        <translation>Epochen</translation>
    </message>
    <message>
        <source>C&amp;harts</source>
        <translation>Dia&amp;gramme</translation>
    </message>
    <message>
        <source>samples/s</source>
        <translation>Samples/s</translation>
    </message>
    <message>
        <source>steps/s</source>
        <translation>Schritte/s</translation>
    </message>
    <message>
        <source>Plot against</source>
        <translation>Auftragen über</translation>
    </message>
    <message>
        <source>Unit</source>
        <translation>Einheit</translation>
    </message>
    <message>
        <source>Curves</source>
        <translation>Kurven</translation>
    </message>
    <message>
        <source>Chart in this panel</source>
        <translation>Diagramm in diesem Bereich</translation>
    </message>
    <message>
        <source>Epochs</source>
        <translation>Epochen</translation>
    </message>
    <message>
        <source>Memory</source>
        <translation>Speicher</translation>
    </message>
    <message>
        <source>P&amp;in</source>
        <translation>An&amp;heften</translation>
    </message>
    <message>
        <source>&amp;Remove</source>
        <translation>&amp;Entfernen</translation>
    </message>
    <message>
        <source>&amp;Add</source>
        <translation>Hin&amp;zufügen</translation>
    </message>
    <message>
        <source>Published equation (arXiv 1909.02061)</source>
        <translation>Publizierte Gleichung (arXiv 1909.02061)</translation>
    </message>
    <message>
        <source>Scaling</source>
        <translation>Worker</translation>
    </message>
    <message>
        <source>● run   ― model   (in cluster time)</source>
        <translation>● Lauf   ― Modell   (in Clusterzeit)</translation>
    </message>
</context>
<context>
    <name>ringside::ChartExportForm</name>
    <message>
        <source>Ch&amp;art</source>
        <translation>&amp;Diagramm</translation>
    </message>
    <message>
        <source>Save figure</source>
        <translation>Abbildung speichern</translation>
    </message>
    <message>
        <source>Saved to %1.</source>
        <translation>Unter %1 gespeichert.</translation>
    </message>
    <message>
        <source>Copied to the clipboard as image, vector graphic and data.</source>
        <translation>Als Bild, Vektorgrafik und Daten in die Zwischenablage kopiert.</translation>
    </message>
    <message>
        <source>Custom size</source>
        <translation>Eigene Größe</translation>
    </message>
    <message>
        <source>mm</source>
        <translation>mm</translation>
    </message>
    <message>
        <source>inch</source>
        <translation>Zoll</translation>
    </message>
    <message>
        <source>px at 96 dpi</source>
        <translation>px bei 96 dpi</translation>
    </message>
    <message>
        <source>Unit of width and height</source>
        <translation>Einheit von Breite und Höhe</translation>
    </message>
    <message>
        <source>Resolution in dots per inch (PNG only)</source>
        <translation>Auflösung in Punkten pro Zoll (nur PNG)</translation>
    </message>
    <message>
        <source>Paper</source>
        <translation>Paper</translation>
    </message>
    <message>
        <source>Slide, thicker lines</source>
        <translation>Folie, dickere Linien</translation>
    </message>
    <message>
        <source>Dark</source>
        <translation>Dunkel</translation>
    </message>
    <message>
        <source>Transparent</source>
        <translation>Transparent</translation>
    </message>
    <message>
        <source>Si&amp;ze</source>
        <translation>&amp;Größe</translation>
    </message>
    <message>
        <source>&amp;Width</source>
        <translation>&amp;Breite</translation>
    </message>
    <message>
        <source>&amp;Height</source>
        <translation>&amp;Höhe</translation>
    </message>
    <message>
        <source>&amp;Unit</source>
        <translation>&amp;Einheit</translation>
    </message>
    <message>
        <source>&amp;DPI</source>
        <translation>Punkte/&amp;Zoll</translation>
    </message>
    <message>
        <source>Sty&amp;le</source>
        <translation>A&amp;ussehen</translation>
    </message>
    <message>
        <source> pt</source>
        <translation> pt</translation>
    </message>
    <message>
        <source>Include title</source>
        <translation>Mit Titel</translation>
    </message>
    <message>
        <source>none</source>
        <translation>keine</translation>
    </message>
    <message>
        <source>&amp;Font</source>
        <translation>Schrift&amp;art</translation>
    </message>
    <message>
        <source>Te&amp;xt size</source>
        <translation>Sch&amp;riftgröße</translation>
    </message>
    <message>
        <source>&amp;Title</source>
        <translation>&amp;Titel</translation>
    </message>
    <message>
        <source>Ca&amp;ption</source>
        <translation>Beschri&amp;ftung</translation>
    </message>
    <message>
        <source>&amp;Copy figure</source>
        <translation>Bild &amp;kopieren</translation>
    </message>
    <message>
        <source>Copy capti&amp;on</source>
        <translation>Beschriftung k&amp;opieren</translation>
    </message>
    <message>
        <source>Copied the caption to the clipboard.</source>
        <translation>Die Beschriftung wurde in die Zwischenablage kopiert.</translation>
    </message>
    <message>
        <source>Include scenario and notes</source>
        <translation>Mit Szenario und Hinweisen</translation>
    </message>
    <message>
        <source>Foot&amp;note</source>
        <translation>Fuß&amp;note</translation>
    </message>
    <message>
        <source>First step</source>
        <translation>Erster Schritt</translation>
    </message>
    <message>
        <source>Last step</source>
        <translation>Letzter Schritt</translation>
    </message>
    <message>
        <source>Steps</source>
        <translation>Schritte</translation>
    </message>
    <message>
        <source>Chart to export</source>
        <translation>Zu exportierendes Diagramm</translation>
    </message>
    <message>
        <source>To keep the text readable, a PNG has %1 dpi.</source>
        <translation>Damit die Schrift lesbar bleibt, hat ein PNG %1 dpi.</translation>
    </message>
    <message>
        <source>Too many names: this chart has only %1.</source>
        <translation>Zu viele Namen: Dieses Diagramm hat nur %1.</translation>
    </message>
    <message>
        <source>Na&amp;mes</source>
        <translation>Na&amp;men</translation>
    </message>
    <message>
        <source>automatic</source>
        <translation>automatisch</translation>
    </message>
    <message>
        <source>This chart is not available at the moment.</source>
        <translation>Dieses Diagramm ist zurzeit nicht verfügbar.</translation>
    </message>
    <message>
        <source>Show only the curves with one of these texts in their name. Separate the texts with commas.</source>
        <translation>Nur die Kurven zeigen, deren Name einen dieser Texte enthält. Trennen Sie die Texte mit Kommas.</translation>
    </message>
    <message>
        <source>No curve has &quot;%1&quot; in its name.</source>
        <translation>Keine Kurve hat „%1“ im Namen.</translation>
    </message>
    <message>
        <source>%1 curves are hard to tell apart. To select fewer, type a part of their names under Curves, such as &quot;%2&quot;.</source>
        <translation>%1 Kurven sind schwer zu unterscheiden. Um weniger auszuwählen, geben Sie unter Kurven einen Teil ihrer Namen ein, etwa „%2“.</translation>
    </message>
    <message>
        <source>all</source>
        <translation>alle</translation>
    </message>
    <message>
        <source>Cur&amp;ves</source>
        <translation>Kur&amp;ven</translation>
    </message>
    <message>
        <source>Your own names for the series, bars and categories, in the order below. Separate them with commas, or with semicolons if a name has a comma.</source>
        <translation>Eigene Namen für die Reihen, Balken und Kategorien, in der Reihenfolge unten. Trennen Sie sie mit Kommas, oder mit Semikolons, wenn ein Name ein Komma enthält.</translation>
    </message>
</context>
<context>
    <name>ringside::ChartPanel</name>
    <message>
        <source>&amp;Copy</source>
        <translation>&amp;Kopieren</translation>
    </message>
    <message>
        <source>&amp;Export...</source>
        <translation>&amp;Exportieren …</translation>
    </message>
    <message>
        <source>Show as a &amp;table</source>
        <translation>Als &amp;Tabelle zeigen</translation>
    </message>
    <message>
        <source>C&amp;lose this chart</source>
        <translation>&amp;Diagramm schließen</translation>
    </message>
    <message>
        <source>%1, as a table</source>
        <translation>%1, als Tabelle</translation>
    </message>
    <message>
        <source>Chart</source>
        <translation>Diagramm</translation>
    </message>
    <message>
        <source>Chart actions</source>
        <translation>Diagrammaktionen</translation>
    </message>
    <message>
        <source>Compare this &amp;point</source>
        <translation>Diesen &amp;Punkt vergleichen</translation>
    </message>
    <message>
        <source>Options of this chart; copy, export or close it</source>
        <translation>Optionen dieses Diagramms; kopieren, exportieren oder schließen</translation>
    </message>
</context>
<context>
    <name>ringside::ClusterControls</name>
    <message>
        <source>normal</source>
        <translation>normal</translation>
    </message>
    <message>
        <source>%1× slower</source>
        <translation>%1× langsamer</translation>
    </message>
    <message>
        <source>Link between %1 and %2</source>
        <translation>Link zwischen %1 und %2</translation>
    </message>
    <message>
        <source>%1 starts a new run.</source>
        <translation>„%1“ startet einen neuen Lauf.</translation>
    </message>
    <message>
        <source>Another speed</source>
        <translation>Anderes Tempo</translation>
    </message>
    <message>
        <source>Another speed restarts the run.</source>
        <translation>Ein anderes Tempo startet den Lauf neu.</translation>
    </message>
</context>
<context>
    <name>ringside::ClusterMenu</name>
    <message>
        <source>Run on &amp;this computer again</source>
        <translation>Wieder auf diesem &amp;Rechner laufen</translation>
    </message>
    <message>
        <source>Add &amp;machines …</source>
        <translation>Rechner &amp;hinzufügen …</translation>
    </message>
</context>
<context>
    <name>ringside::CommandPalette</name>
    <message>
        <source>Command palette</source>
        <translation>Befehlspalette</translation>
    </message>
    <message>
        <source>Find a command</source>
        <translation>Befehl suchen</translation>
    </message>
    <message>
        <source>Commands</source>
        <translation>Befehle</translation>
    </message>
    <message>
        <source>Type a command</source>
        <translation>Befehl eingeben</translation>
    </message>
</context>
<context>
    <name>ringside::ComparePage</name>
    <message>
        <source>Scenarios and results of the variants</source>
        <translation>Szenarien und Ergebnisse der Varianten</translation>
    </message>
    <message>
        <source>Compare</source>
        <translation>Vergleich</translation>
    </message>
    <message>
        <source>A sweep is running. Pause it first.</source>
        <translation>Ein Sweep läuft. Halten Sie ihn erst an.</translation>
    </message>
    <message>
        <source>The library has fewer than two runs. Choose a file under &quot;Saved run&quot; in a variant&apos;s menu.</source>
        <translation>Die Bibliothek enthält weniger als zwei Läufe. Im Menü einer Variante lässt sich unter „Gespeicherter Lauf“ eine Datei wählen.</translation>
    </message>
    <message>
        <source>&amp;Stop</source>
        <translation>S&amp;toppen</translation>
    </message>
    <message>
        <source>&amp;Start</source>
        <translation>&amp;Start</translation>
    </message>
    <message>
        <source>&amp;Pause</source>
        <translation>&amp;Pause</translation>
    </message>
    <message>
        <source>Re&amp;build this figure</source>
        <translation>Abbildung neu er&amp;stellen</translation>
    </message>
    <message>
        <source>&amp;New sweep</source>
        <translation>&amp;Neuer Sweep</translation>
    </message>
    <message>
        <source>Res&amp;ume</source>
        <translation>&amp;Weiter</translation>
    </message>
    <message>
        <source>Running, %1 %</source>
        <translation>Läuft, %1 %</translation>
    </message>
    <message>
        <source>The variants train the same model on the same data with the same global batch.</source>
        <translation>Die Varianten trainieren dasselbe Modell mit denselben Daten und demselben globalen Batch.</translation>
    </message>
    <message>
        <source>The settings have changed since these runs.</source>
        <translation>Die Einstellungen wurden seither geändert.</translation>
    </message>
    <message>
        <source>Re&amp;start</source>
        <translation>Neu &amp;starten</translation>
    </message>
    <message>
        <source>Choose a straggler above to see what eager-SGD changes.</source>
        <translation>Wählen Sie oben einen Straggler, um zu sehen, was Eager-SGD ändert.</translation>
    </message>
    <message>
        <source>These variants keep their own settings. Ready-made pairs follow your setup.</source>
        <translation>Diese Varianten behalten ihre eigenen Einstellungen. Die Paare unter „Vorlagen“ folgen Ihrem Setup.</translation>
    </message>
    <message>
        <source>Change a setting above to compare the new setup with this one, or choose a ready-made pair.</source>
        <translation>Ändern Sie oben eine Einstellung, um das neue Setup mit diesem zu vergleichen, oder wählen Sie eine Vorlage.</translation>
    </message>
    <message>
        <source>Press Start: this pair needs real processes.</source>
        <translation>Drücken Sie „Start“: Dieses Paar braucht echte Prozesse.</translation>
    </message>
    <message>
        <source>Nothing starts until the measurement has finished.</source>
        <translation>Bis zum Ende der Messung startet nichts.</translation>
    </message>
</context>
<context>
    <name>ringside::CompareTab</name>
    <message>
        <source>Runs are in progress in the Compare tab.</source>
        <translation>Im Tab „Vergleich“ wird trainiert.</translation>
    </message>
    <message>
        <source>Sweep running: %1 of %2 runs finished.</source>
        <translation>Sweep läuft: %1 von %2 Läufen fertig.</translation>
    </message>
    <message>
        <source>Side by side</source>
        <translation>Nebeneinander</translation>
    </message>
    <message>
        <source>Compare saved runs</source>
        <translation>Gespeicherte Läufe vergleichen</translation>
    </message>
    <message>
        <source>Sweep</source>
        <translation>Sweep</translation>
    </message>
</context>
<context>
    <name>ringside::CompareToolbar</name>
    <message>
        <source>Ready-made</source>
        <translation>Vorlagen</translation>
    </message>
    <message>
        <source>&amp;Table</source>
        <translation>&amp;Tabelle</translation>
    </message>
    <message>
        <source>Seeds</source>
        <translation>Seeds</translation>
    </message>
    <message>
        <source>Sets the number of runs per configuration. Each run uses a different seed for its initial weights and batches. Significance tests need at least two seeds.</source>
        <translation>Anzahl der Läufe pro Konfiguration, jeder mit eigenem Seed für Anfangsgewichte und Batches. Signifikanztests brauchen mindestens zwei Seeds.</translation>
    </message>
    <message numerus="yes">
        <source>%n seed(s)</source>
        <translation>
            <numerusform>%n Seed</numerusform>
            <numerusform>%n Seeds</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Options</source>
        <translation>&amp;Optionen</translation>
    </message>
    <message>
        <source>Real processes</source>
        <translation>Echte Prozesse</translation>
    </message>
    <message>
        <source>Simulated, with real gradients</source>
        <translation>Simuliert, mit echten Gradienten</translation>
    </message>
    <message>
        <source>Simulated, timing only</source>
        <translation>Simuliert, nur Zeiten</translation>
    </message>
    <message>
        <source>none</source>
        <translation>keine</translation>
    </message>
    <message>
        <source>The clock starts where each run begins this step.</source>
        <translation>Die Uhr startet dort, wo jeder Lauf diesen Schritt beginnt.</translation>
    </message>
    <message>
        <source>Target</source>
        <translation>Zielwert</translation>
    </message>
    <message>
        <source>Align at step</source>
        <translation>Ausrichten an Schritt</translation>
    </message>
    <message>
        <source>The two newest saved runs</source>
        <translation>Die zwei neuesten gespeicherten Läufe</translation>
    </message>
    <message>
        <source>Sweep over settings …</source>
        <translation>Sweep über Einstellungen …</translation>
    </message>
    <message>
        <source>Built-in sweeps</source>
        <translation>Mitgelieferte Sweeps</translation>
    </message>
    <message>
        <source>Earlier sweeps</source>
        <translation>Frühere Sweeps</translation>
    </message>
    <message>
        <source>Another folder, or a figure to rebuild …</source>
        <translation>Ein anderer Ordner, oder eine Abbildung zum Neubauen …</translation>
    </message>
    <message>
        <source>Open a sweep or its figure</source>
        <translation>Sweep oder dessen Abbildung öffnen</translation>
    </message>
    <message>
        <source>Sweeps and figures (sweep.json *.pdf *.svg)</source>
        <translation>Sweeps und Abbildungen (sweep.json *.pdf *.svg)</translation>
    </message>
    <message>
        <source> %</source>
        <translation> %</translation>
    </message>
    <message>
        <source>Setup and baseline</source>
        <translation>Setup und Vergleichsbasis</translation>
    </message>
    <message>
        <source>Compares your setup with its baseline again, as the Run tab does</source>
        <translation>Vergleicht Ihr Setup wieder mit seiner Vergleichsbasis, wie der Tab „Lauf“</translation>
    </message>
</context>
<context>
    <name>ringside::Comparison</name>
    <message>
        <source>For all variants: %1.</source>
        <translation>Für alle Varianten: %1.</translation>
    </message>
    <message>
        <source>Only the timing is simulated.</source>
        <translation>Nur die Zeiten werden simuliert.</translation>
    </message>
    <message>
        <source>%1 variants</source>
        <translation>%1 Varianten</translation>
    </message>
    <message>
        <source> vs. </source>
        <translation> vs. </translation>
    </message>
</context>
<context>
    <name>ringside::ConsentDialog</name>
    <message>
        <source>Run this Python code?</source>
        <translation>Diesen Python-Code ausführen?</translation>
    </message>
    <message>
        <source>Ringside will run %1 now, and again whenever the file is saved.</source>
        <translation>Ringside führt %1 jetzt aus und nach jedem Speichern der Datei erneut.</translation>
    </message>
    <message>
        <source>This scenario contains the Python code %1.</source>
        <translation>Dieses Szenario enthält den Python-Code %1.</translation>
    </message>
    <message>
        <source>This is not a sandbox: the code has your permissions, so it can read, change and send your files. Run it only if you wrote it or trust its author.</source>
        <translation>Dies ist keine Sandbox: Der Code hat Ihre Rechte und kann Ihre Dateien lesen, ändern und versenden. Führen Sie ihn nur aus, wenn er von Ihnen oder aus einer vertrauenswürdigen Quelle stammt.</translation>
    </message>
    <message>
        <source>Run the code</source>
        <translation>Code ausführen</translation>
    </message>
    <message>
        <source>Do not run</source>
        <translation>Nicht ausführen</translation>
    </message>
</context>
<context>
    <name>ringside::ConsoleWindow</name>
    <message>
        <source>Situation</source>
        <translation>Situation</translation>
    </message>
    <message>
        <source>Question</source>
        <translation>Frage</translation>
    </message>
    <message>
        <source>Run</source>
        <translation>Lauf</translation>
    </message>
    <message>
        <source>Compare</source>
        <translation>Vergleich</translation>
    </message>
    <message>
        <source>Why</source>
        <translation>Warum</translation>
    </message>
    <message>
        <source>Transfer</source>
        <translation>Transfer</translation>
    </message>
    <message>
        <source>Rehearse</source>
        <translation>Proben</translation>
    </message>
    <message>
        <source>Say</source>
        <translation>Sagen</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>Weiter</translation>
    </message>
    <message>
        <source>%1  (%2)</source>
        <translation>%1  (%2)</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>Zurück</translation>
    </message>
    <message>
        <source>Page Up</source>
        <translation>Bild auf</translation>
    </message>
    <message>
        <source>Page Down</source>
        <translation>Bild ab</translation>
    </message>
    <message>
        <source>Vote again</source>
        <translation>Noch einmal abstimmen</translation>
    </message>
    <message>
        <source>Black screen</source>
        <translation>Schwarzes Bild</translation>
    </message>
    <message>
        <source>Rehearsing …</source>
        <translation>Die Probe läuft …</translation>
    </message>
    <message>
        <source>of %1 min</source>
        <translation>von %1 min</translation>
    </message>
    <message>
        <source>Do</source>
        <translation>Tun</translation>
    </message>
    <message>
        <source>Then: %1</source>
        <translation>Danach: %1</translation>
    </message>
    <message>
        <source>Votes</source>
        <translation>Stimmen</translation>
    </message>
    <message>
        <source>Variation</source>
        <translation>Variante</translation>
    </message>
    <message>
        <source>Presenter console</source>
        <translation>Referentenkonsole</translation>
    </message>
    <message>
        <source>Audience screen</source>
        <translation>Publikumsansicht</translation>
    </message>
    <message>
        <source>Back row: %1 × screen height</source>
        <translation>Letzte Reihe: %1 × Bildhöhe</translation>
    </message>
    <message>
        <source>Distance from the screen to the back row</source>
        <translation>Abstand von der Leinwand zur letzten Reihe</translation>
    </message>
    <message>
        <source>Sets the font size on the audience screen.</source>
        <translation>Legt die Schriftgröße der Publikumsansicht fest.</translation>
    </message>
    <message>
        <source>Start over</source>
        <translation>Von vorn</translation>
    </message>
    <message>
        <source>Prompt</source>
        <translation>Nachfrage</translation>
    </message>
    <message>
        <source>Present</source>
        <translation>Zeigen</translation>
    </message>
    <message>
        <source>Run live</source>
        <translation>Live ausführen</translation>
    </message>
    <message>
        <source>Try other settings</source>
        <translation>Andere Einstellungen testen</translation>
    </message>
    <message>
        <source>Votes: %1</source>
        <translation>Stimmen: %1</translation>
    </message>
    <message>
        <source>Records the lesson&apos;s runs in advance. If a live run stalls in class, the audience sees the recording instead.</source>
        <translation>Zeichnet die Läufe der Lektion auf diesem Rechner auf. Hängt ein Lauf im Unterricht, wird seine Aufzeichnung gezeigt.</translation>
    </message>
    <message>
        <source>%1, part %2 of %3</source>
        <translation>%1, Teil %2 von %3</translation>
    </message>
    <message>
        <source>Show the correct answer</source>
        <translation>Richtige Antwort zeigen</translation>
    </message>
    <message>
        <source>All lessons</source>
        <translation>Alle Lektionen</translation>
    </message>
</context>
<context>
    <name>ringside::ContributionPanel</name>
    <message>
        <source>table</source>
        <translation>Tabelle</translation>
    </message>
    <message>
        <source>Show the contributions as a table</source>
        <translation>Beiträge als Tabelle zeigen</translation>
    </message>
    <message>
        <source>Contributions</source>
        <translation>Beiträge</translation>
    </message>
    <message>
        <source>Contributions table</source>
        <translation>Tabelle der Beiträge</translation>
    </message>
</context>
<context>
    <name>ringside::ContributionView</name>
    <message>
        <source>Contributions</source>
        <translation>Beiträge</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1 an %2</translation>
    </message>
    <message>
        <source>quorum</source>
        <translation>Quorum</translation>
    </message>
    <message>
        <source>Gradient counts</source>
        <translation>Gradientenbilanz</translation>
    </message>
    <message>
        <source>Small dot: fresh. Number: staleness. Cross: skipped.
Square: dropped. Underlined: result dropped. Tinted column: full round.</source>
        <translation>Kleiner Punkt: frisch. Zahl: Staleness. Kreuz: ausgelassen.
Quadrat: verworfen. Unterstrichen: Ergebnis verworfen. Getönte Spalte: volle Runde.</translation>
    </message>
</context>
<context>
    <name>ringside::CoordinatorCall</name>
    <message>
        <source>%1 could not be started: %2. It must be installed in the same folder as this program.</source>
        <translation>%1 konnte nicht gestartet werden: %2. Es muss im selben Ordner wie dieses Programm installiert sein.</translation>
    </message>
    <message>
        <source>The process that coordinates the run crashed or was killed. The data recorded so far is saved.</source>
        <translation>Der Koordinator-Prozess ist abgestürzt oder wurde beendet. Die bisherigen Daten sind gespeichert.</translation>
    </message>
    <message>
        <source>The process that coordinates the run ended with exit code %1 and no error message.</source>
        <translation>Der Koordinator endete mit Exit-Code %1 ohne Fehlermeldung.</translation>
    </message>
</context>
<context>
    <name>ringside::CursorBars</name>
    <message>
        <source>Breakdown</source>
        <translation>Aufschlüsselung</translation>
    </message>
    <message>
        <source>fits</source>
        <translation>passt</translation>
    </message>
    <message>
        <source>tight</source>
        <translation>knapp</translation>
    </message>
    <message>
        <source>At %1</source>
        <translation>Bei %1</translation>
    </message>
    <message>
        <source>Epoch at %1</source>
        <translation>Epoche bei %1</translation>
    </message>
    <message>
        <source>Step at %1</source>
        <translation>Schritt bei %1</translation>
    </message>
    <message>
        <source>computing</source>
        <translation>Rechnen</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1 bis %2</translation>
    </message>
    <message>
        <source>does not fit</source>
        <translation>passt nicht</translation>
    </message>
    <message>
        <source>communicating or waiting</source>
        <translation>Kommunikation oder Warten</translation>
    </message>
</context>
<context>
    <name>ringside::CurveTraining</name>
    <message>
        <source>No point of these curves can be trained.</source>
        <translation>Kein Punkt dieser Kurven lässt sich trainieren.</translation>
    </message>
    <message>
        <source>Trained %1 of %2 runs.</source>
        <translation>%1 von %2 Läufen trainiert.</translation>
    </message>
    <message>
        <source>Train curve takes up to about %1.</source>
        <translation>Das Training dauert bis zu etwa %1.</translation>
    </message>
    <message>
        <source>The training failed: %1</source>
        <translation>Das Training ist fehlgeschlagen: %1</translation>
    </message>
    <message>
        <source>The trained points were not saved. %1</source>
        <translation>Die trainierten Punkte wurden nicht gespeichert. %1</translation>
    </message>
    <message>
        <source>With so many workers, Train curve can take hours.</source>
        <translation>Mit so vielen Workern kann das Training Stunden dauern.</translation>
    </message>
</context>
<context>
    <name>ringside::CurvesPage</name>
    <message>
        <source>Why?</source>
        <translation>Warum?</translation>
    </message>
    <message>
        <source>Show the calculation and the equations</source>
        <translation>Rechnung und Gleichungen zeigen</translation>
    </message>
    <message>
        <source>Calculation and equations</source>
        <translation>Rechnung und Gleichungen</translation>
    </message>
    <message>
        <source>Computing …</source>
        <translation>Berechnung läuft …</translation>
    </message>
    <message>
        <source>Training …</source>
        <translation>Training …</translation>
    </message>
    <message>
        <source>Only training can tell. Press “Train curve”.</source>
        <translation>Das zeigt nur Training. Drücken Sie „Kurve trainieren“.</translation>
    </message>
    <message>
        <source>Simulating …</source>
        <translation>Simulation läuft …</translation>
    </message>
    <message>
        <source>This time is from the run.</source>
        <translation>Diese Zeit stammt aus dem Lauf.</translation>
    </message>
    <message>
        <source>This computer&apos;s calibration gives no curves for these settings.</source>
        <translation>Die Kalibrierung dieses Rechners ergibt für diese Einstellungen keine Kurven.</translation>
    </message>
</context>
<context>
    <name>ringside::DataExportForm</name>
    <message>
        <source>This run is too large to preview its rows.</source>
        <translation>Dieser Lauf ist für eine Vorschau der Zeilen zu groß.</translation>
    </message>
    <message>
        <source>Rows in the preview: %L1 of %L2</source>
        <translation>Zeilen in der Vorschau: %L1 von %L2</translation>
    </message>
    <message>
        <source>Chart: %1</source>
        <translation>Diagramm: %1</translation>
    </message>
    <message>
        <source>Epochs</source>
        <translation>Epochen</translation>
    </message>
    <message>
        <source>Steps</source>
        <translation>Schritte</translation>
    </message>
    <message>
        <source>Totals per node</source>
        <translation>Summen pro Knoten</translation>
    </message>
    <message>
        <source>Wait intervals</source>
        <translation>Warteintervalle</translation>
    </message>
    <message>
        <source>Who waited for whom</source>
        <translation>Wer auf wen gewartet hat</translation>
    </message>
    <message>
        <source>Faults and live changes</source>
        <translation>Störungen und Live-Änderungen</translation>
    </message>
    <message>
        <source>Messages and states</source>
        <translation>Nachrichten und Zustände</translation>
    </message>
    <message>
        <source>Trace for Perfetto</source>
        <translation>Trace für Perfetto</translation>
    </message>
    <message>
        <source>Report folder</source>
        <translation>Berichtsordner</translation>
    </message>
    <message>
        <source>Data to export</source>
        <translation>Zu exportierende Daten</translation>
    </message>
    <message>
        <source>Contents</source>
        <translation>Inhalt</translation>
    </message>
    <message>
        <source>Formats</source>
        <translation>Formate</translation>
    </message>
    <message>
        <source>Report with captions and commands</source>
        <translation>Bericht mit Bildunterschriften und Befehlen</translation>
    </message>
    <message>
        <source>All charts of the run</source>
        <translation>Alle Diagramme des Laufs</translation>
    </message>
    <message>
        <source>Scenario and tables</source>
        <translation>Szenario und Tabellen</translation>
    </message>
    <message>
        <source>Creates a new folder.</source>
        <translation>Legt einen neuen Ordner an.</translation>
    </message>
    <message>
        <source>Reading the run …</source>
        <translation>Lauf wird gelesen …</translation>
    </message>
    <message>
        <source>New folder (*)</source>
        <translation>Neuer Ordner (*)</translation>
    </message>
    <message>
        <source>Save data</source>
        <translation>Daten speichern</translation>
    </message>
    <message>
        <source>Saved to %1.</source>
        <translation>Unter %1 gespeichert.</translation>
    </message>
    <message>
        <source>Tensor</source>
        <translation>Tensor</translation>
    </message>
    <message>
        <source>Shape</source>
        <translation>Form</translation>
    </message>
    <message>
        <source>All N test samples, scaled as in training.</source>
        <translation>Alle N Test-Samples, skaliert wie im Training.</translation>
    </message>
    <message>
        <source>The last evaluated model, with input scaling and class names.</source>
        <translation>Das zuletzt ausgewertete Modell, mit Eingabeskalierung und Klassennamen.</translation>
    </message>
    <message>
        <source>Model weights for PyTorch</source>
        <translation>Modellgewichte für PyTorch</translation>
    </message>
    <message>
        <source>Test data for PyTorch</source>
        <translation>Testdaten für PyTorch</translation>
    </message>
    <message>
        <source>Run to export</source>
        <translation>Zu exportierender Lauf</translation>
    </message>
    <message>
        <source>This table is not available at the moment.</source>
        <translation>Diese Tabelle ist zurzeit nicht verfügbar.</translation>
    </message>
</context>
<context>
    <name>ringside::Drawer</name>
    <message>
        <source>Close (Esc)</source>
        <translation>Schließen (Esc)</translation>
    </message>
</context>
<context>
    <name>ringside::EditMenu</name>
    <message>
        <source>&amp;Find a setting</source>
        <translation>Einstellung &amp;suchen</translation>
    </message>
    <message>
        <source>&amp;Settings...</source>
        <translation>&amp;Einstellungen …</translation>
    </message>
    <message>
        <source>&amp;Undo</source>
        <translation>&amp;Rückgängig</translation>
    </message>
    <message>
        <source>&amp;Redo</source>
        <translation>&amp;Wiederholen</translation>
    </message>
    <message>
        <source>Go to the setup &amp;bar</source>
        <translation>Zur Setup-&amp;Leiste</translation>
    </message>
</context>
<context>
    <name>ringside::EnlargeButton</name>
    <message>
        <source>Enlarge or restore this panel</source>
        <translation>Diesen Bereich vergrößern oder verkleinern</translation>
    </message>
    <message>
        <source>Enlarge or restore this panel (Ctrl+M)</source>
        <translation>Diesen Bereich vergrößern oder verkleinern (Strg+M)</translation>
    </message>
</context>
<context>
    <name>ringside::ExploreControls</name>
    <message>
        <source>Example questions</source>
        <translation>Beispielfragen</translation>
    </message>
    <message>
        <source>16-bit gradients</source>
        <translation>16-Bit-Gradienten</translation>
    </message>
    <message>
        <source>Link inside a node</source>
        <translation>Link im Knoten</translation>
    </message>
    <message>
        <source>GPU</source>
        <translation>GPU</translation>
    </message>
    <message>
        <source>Slows one worker down by this factor</source>
        <translation>Verlangsamt einen Worker um diesen Faktor</translation>
    </message>
    <message>
        <source>Questions …</source>
        <translation>Fragen …</translation>
    </message>
    <message>
        <source>Overlap communication and computation</source>
        <translation>Kommunikation und Berechnung überlappen</translation>
    </message>
    <message>
        <source>16 bits</source>
        <translation>16 Bit</translation>
    </message>
    <message>
        <source>Top-k</source>
        <translation>Top-k</translation>
    </message>
    <message>
        <source>Target accuracy</source>
        <translation>Zielgenauigkeit</translation>
    </message>
    <message>
        <source>Top-k compression; not with overlap or 16 bits</source>
        <translation>Top-k-Kompression; nicht mit Overlap oder 16 Bit</translation>
    </message>
    <message>
        <source>Recomputation of activations (checkpointing)</source>
        <translation>Neuberechnung der Aktivierungen (Checkpointing)</translation>
    </message>
    <message>
        <source>Bounded staleness</source>
        <translation>Begrenzte Staleness</translation>
    </message>
    <message>
        <source>Fixed global batch</source>
        <translation>Fester globaler Batch</translation>
    </message>
    <message>
        <source>Fixed global batch (strong scaling)</source>
        <translation>Fester globaler Batch (starke Skalierung)</translation>
    </message>
    <message>
        <source>%1 not changed: %2</source>
        <translation>%1 nicht geändert: %2</translation>
    </message>
</context>
<context>
    <name>ringside::ExploreFooter</name>
    <message>
        <source>How far off is this?</source>
        <translation>Wie genau ist das?</translation>
    </message>
    <message>
        <source>Compare</source>
        <translation>Vergleich</translation>
    </message>
    <message>
        <source>Trains a few points of each curve with five seeds, and plots the time to the target accuracy</source>
        <translation>Trainiert einige Punkte jeder Kurve mit fünf Seeds und zeigt die Zeit bis zur Zielgenauigkeit</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Train curve</source>
        <translation>Kurve trainieren</translation>
    </message>
    <message>
        <source>Compares the setup with its baseline or the other curves, or with the best other layout</source>
        <translation>Vergleicht das Setup mit seiner Vergleichsbasis oder den anderen Kurven, oder mit dem besten anderen Layout</translation>
    </message>
</context>
<context>
    <name>ringside::ExploreWindow</name>
    <message>
        <source>estimated</source>
        <translation>geschätzt</translation>
    </message>
    <message>
        <source>Starts from the links and compute times measured on the machines.</source>
        <translation>Geht von den Links und Rechenzeiten aus, die auf den Rechnern gemessen wurden.</translation>
    </message>
    <message>
        <source>From the calibration of this computer. Choose a network for the other sliders.</source>
        <translation>Aus der Kalibrierung dieses Rechners. Für die übrigen Regler wählen Sie ein Netz.</translation>
    </message>
    <message>
        <source>Chart</source>
        <translation>Diagramm</translation>
    </message>
    <message>
        <source>Layouts</source>
        <translation>Layouts</translation>
    </message>
    <message>
        <source>What if</source>
        <translation>Was wäre, wenn</translation>
    </message>
</context>
<context>
    <name>ringside::ExportDialog</name>
    <message>
        <source>Export</source>
        <translation>Export</translation>
    </message>
    <message>
        <source>Chart</source>
        <translation>Diagramm</translation>
    </message>
    <message>
        <source>Data</source>
        <translation>Daten</translation>
    </message>
    <message>
        <source>Video</source>
        <translation>Video</translation>
    </message>
    <message>
        <source>Web page</source>
        <translation>Webseite</translation>
    </message>
    <message>
        <source>What to export</source>
        <translation>Art des Exports</translation>
    </message>
    <message>
        <source>Slides</source>
        <translation>Folien</translation>
    </message>
</context>
<context>
    <name>ringside::ExportForm</name>
    <message>
        <source>Preview</source>
        <translation>Vorschau</translation>
    </message>
</context>
<context>
    <name>ringside::Exports</name>
    <message>
        <source>Export</source>
        <translation>Export</translation>
    </message>
    <message>
        <source>E&amp;xport...</source>
        <translation>E&amp;xportieren...</translation>
    </message>
    <message>
        <source>Video export</source>
        <translation>Videoexport</translation>
    </message>
    <message>
        <source>Export a chart, data, a video, slides or a web page</source>
        <translation>Diagramm, Daten, Video, Folien oder Webseite exportieren</translation>
    </message>
    <message>
        <source>No run is on screen. Start or open one first.</source>
        <translation>Es wird kein Lauf angezeigt. Starten oder öffnen Sie zuerst einen.</translation>
    </message>
    <message>
        <source>This run has no complete step: %1.</source>
        <translation>Dieser Lauf hat keinen vollständigen Schritt: %1.</translation>
    </message>
    <message>
        <source>This export needs a finished run. Stop this one or let it finish: %1.</source>
        <translation>Dieser Export braucht einen beendeten Lauf. Stoppen Sie diesen oder warten Sie sein Ende ab: %1.</translation>
    </message>
    <message>
        <source>No chart on screen can be exported.</source>
        <translation>Kein angezeigtes Diagramm lässt sich exportieren.</translation>
    </message>
</context>
<context>
    <name>ringside::FieldEditor</name>
    <message>
        <source>%1, slider</source>
        <translation>%1, Schieberegler</translation>
    </message>
    <message>
        <source>%1 not changed: %2</source>
        <translation>%1 nicht geändert: %2</translation>
    </message>
</context>
<context>
    <name>ringside::FileMenu</name>
    <message>
        <source>&amp;Open...</source>
        <translation>Ö&amp;ffnen …</translation>
    </message>
    <message>
        <source>Open &amp;recent</source>
        <translation>&amp;Zuletzt geöffnet</translation>
    </message>
    <message>
        <source>&amp;Save scenario as...</source>
        <translation>Szenario &amp;speichern unter …</translation>
    </message>
    <message>
        <source>&amp;Examples</source>
        <translation>&amp;Beispiele</translation>
    </message>
    <message>
        <source>Clear the list</source>
        <translation>Liste leeren</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>Alle Dateien (*)</translation>
    </message>
    <message>
        <source>Save the scenario</source>
        <translation>Szenario speichern</translation>
    </message>
    <message>
        <source>Scenarios (*.json)</source>
        <translation>Szenarien (*.json)</translation>
    </message>
    <message>
        <source>The scenario was not saved: %1</source>
        <translation>Das Szenario wurde nicht gespeichert: %1</translation>
    </message>
    <message>
        <source>The field %1 is obsolete and was ignored.</source>
        <translation>Das Feld %1 ist veraltet und wurde ignoriert.</translation>
    </message>
    <message>
        <source>Cannot open %1: %2</source>
        <translation>%1 kann nicht geöffnet werden: %2</translation>
    </message>
    <message>
        <source>Open a file</source>
        <translation>Datei öffnen</translation>
    </message>
    <message>
        <source>Profiler traces and benchmarks (*.json *.gz *.txt *.log *.out)</source>
        <translation>Profiler-Traces und Benchmarks (*.json *.gz *.txt *.log *.out)</translation>
    </message>
    <message>
        <source>Supported files (*.ringside *.json *.csv *.html *.py *.gz *.txt *.log *.out)</source>
        <translation>Unterstützte Dateien (*.ringside *.json *.csv *.html *.py *.gz *.txt *.log *.out)</translation>
    </message>
    <message>
        <source>Python files (*.py)</source>
        <translation>Python-Dateien (*.py)</translation>
    </message>
    <message>
        <source>Tables (*.csv *.tsv *.tab *.txt *.data *.dat *.arff *.gz)</source>
        <translation>Tabellen (*.csv *.tsv *.tab *.txt *.data *.dat *.arff *.gz)</translation>
    </message>
</context>
<context>
    <name>ringside::FileOpener</name>
    <message>
        <source>Only profiler traces and benchmarks can be opened together. Select one file.</source>
        <translation>Nur Profiler-Traces und Benchmarks lassen sich gemeinsam öffnen. Wählen Sie eine Datei.</translation>
    </message>
    <message>
        <source>Open a model</source>
        <translation>Modell öffnen</translation>
    </message>
    <message>
        <source>%1 is a sweep, not a scenario. Open its results under Compare &gt; Ready-made &gt; Earlier sweeps, or run it with ringside-cli sweep.</source>
        <translation>%1 ist ein Sweep, kein Szenario. Öffnen Sie seine Ergebnisse unter Vergleich &gt; Vorlagen &gt; Frühere Sweeps, oder führen Sie ihn mit ringside-cli sweep aus.</translation>
    </message>
</context>
<context>
    <name>ringside::ForkDialog</name>
    <message>
        <source>Fork</source>
        <translation>Abzweigen</translation>
    </message>
    <message>
        <source>until the original ends</source>
        <translation>bis das Original endet</translation>
    </message>
    <message>
        <source>What to change</source>
        <translation>Was sich ändert</translation>
    </message>
    <message>
        <source>Field and value</source>
        <translation>Feld und Wert</translation>
    </message>
    <message>
        <source>&amp;Change</source>
        <translation>Ä&amp;nderung</translation>
    </message>
    <message>
        <source>&amp;Field</source>
        <translation>&amp;Feld</translation>
    </message>
    <message>
        <source>F&amp;ork</source>
        <translation>&amp;Abzweigen</translation>
    </message>
    <message>
        <source>No straggler</source>
        <translation>Ohne Straggler</translation>
    </message>
    <message>
        <source>Twice the bandwidth</source>
        <translation>Doppelte Bandbreite</translation>
    </message>
    <message>
        <source>Half the latency</source>
        <translation>Halbe Latenz</translation>
    </message>
    <message>
        <source>Half the learning rate</source>
        <translation>Halbe Lernrate</translation>
    </message>
    <message>
        <source>Another field …</source>
        <translation>Ein anderes Feld …</translation>
    </message>
    <message>
        <source>%1: %2 → %3</source>
        <translation>%1: %2 → %3</translation>
    </message>
    <message>
        <source>Nothing changes.</source>
        <translation>Nichts ändert sich.</translation>
    </message>
    <message>
        <source>Steps completed before the fork</source>
        <translation>Schritte vor dem Fork</translation>
    </message>
    <message>
        <source>Steps to train</source>
        <translation>Zu trainierende Schritte</translation>
    </message>
    <message>
        <source>Afte&amp;r step</source>
        <translation>Nach Sch&amp;ritt</translation>
    </message>
    <message>
        <source>Steps to &amp;train</source>
        <translation>&amp;Zu trainierende Schritte</translation>
    </message>
    <message>
        <source>No change</source>
        <translation>Keine Änderung</translation>
    </message>
    <message>
        <source>Enter a field and its new value, such as cluster.latency_s=0.001.</source>
        <translation>Geben Sie ein Feld und seinen neuen Wert ein, etwa cluster.latency_s=0.001.</translation>
    </message>
    <message>
        <source>Model, data and seed cannot change, because the fork inherits the weights and sample order.</source>
        <translation>Modell, Daten und Seed sind fest, weil der Fork Gewichte und Sample-Reihenfolge übernimmt.</translation>
    </message>
    <message numerus="yes">
        <source>The fork will train for %n step(s).</source>
        <translation>
            <numerusform>Der Fork trainiert %n Schritt.</numerusform>
            <numerusform>Der Fork trainiert %n Schritte.</numerusform>
        </translation>
    </message>
    <message>
        <source>The original run ends at this step. Enter the number of steps to train.</source>
        <translation>Der ursprüngliche Lauf endet bei diesem Schritt. Geben Sie die Anzahl weiterer Schritte ein.</translation>
    </message>
    <message>
        <source>Starts a new run that continues %1 from a chosen step with different settings.</source>
        <translation>%1 ab einem gewählten Schritt mit anderen Einstellungen als neuen Lauf fortsetzen.</translation>
    </message>
    <message>
        <source>Ringside recomputes the weights at this step and checks them against the original run.</source>
        <translation>Die Gewichte dieses Schritts werden neu berechnet und mit der Laufdatei abgeglichen.</translation>
    </message>
    <message>
        <source>The fork starts from the previous epoch&apos;s checkpoint. With %1, later weights depend on timing and cannot be recomputed.</source>
        <translation>Bei %1 hängen die Gewichte vom Timing ab und lassen sich nicht neu berechnen. Der Fork beginnt beim Checkpoint des vorigen Epochenendes.</translation>
    </message>
</context>
<context>
    <name>ringside::Forks</name>
    <message>
        <source>&amp;Fork from here …</source>
        <translation>Von hier a&amp;bzweigen …</translation>
    </message>
    <message>
        <source>Compare</source>
        <translation>Vergleichen</translation>
    </message>
    <message>
        <source>Open the original</source>
        <translation>Original öffnen</translation>
    </message>
    <message>
        <source>There is no run to fork. Open a saved run first.</source>
        <translation>Es gibt keinen Lauf zum Abzweigen. Öffnen Sie zuerst einen gespeicherten Lauf.</translation>
    </message>
    <message>
        <source>A run is in progress. Stop it first, then fork it.</source>
        <translation>Ein Lauf ist aktiv. Stoppen Sie ihn, bevor Sie abzweigen.</translation>
    </message>
    <message>
        <source>The run forked from %1 at step %2 has ended.</source>
        <translation>Der Fork von %1 (ab Schritt %2) ist beendet.</translation>
    </message>
</context>
<context>
    <name>ringside::GlossaryWindow</name>
    <message>
        <source>Glossary</source>
        <translation>Glossar</translation>
    </message>
    <message>
        <source>Search</source>
        <translation>Suchen</translation>
    </message>
    <message>
        <source>Search the glossary</source>
        <translation>Im Glossar suchen</translation>
    </message>
    <message>
        <source>&amp;All terms</source>
        <translation>&amp;Alle Begriffe</translation>
    </message>
    <message>
        <source>Terms and definitions</source>
        <translation>Begriffe und Definitionen</translation>
    </message>
</context>
<context>
    <name>ringside::HandInDialog</name>
    <message>
        <source>not answered</source>
        <translation>nicht beantwortet</translation>
    </message>
    <message>
        <source>curve</source>
        <translation>Kurve</translation>
    </message>
    <message>
        <source>Answers in the file</source>
        <translation>Antworten in der Datei</translation>
    </message>
    <message>
        <source>Lesson</source>
        <translation>Lektion</translation>
    </message>
    <message>
        <source>Prediction</source>
        <translation>Vorhersage</translation>
    </message>
    <message>
        <source>Last question</source>
        <translation>Letzte Frage</translation>
    </message>
    <message>
        <source>%1, after the run</source>
        <translation>%1, nach dem Lauf</translation>
    </message>
    <message>
        <source>answer again</source>
        <translation>erneut beantworten</translation>
    </message>
    <message>
        <source>Hand in</source>
        <translation>Abgeben</translation>
    </message>
    <message>
        <source>&amp;Change ID...</source>
        <translation>&amp;Matrikelnummer ändern …</translation>
    </message>
    <message>
        <source>The file for student ID %1 contains:</source>
        <translation>Die Datei für Matrikelnummer %1 enthält:</translation>
    </message>
    <message>
        <source>&amp;Save anyway...</source>
        <translation>Trotzdem &amp;speichern …</translation>
    </message>
    <message>
        <source>&amp;Save...</source>
        <translation>&amp;Speichern …</translation>
    </message>
    <message>
        <source>This ID changes the numbers of the questions marked “answer again”. Your earlier answers were for other numbers.</source>
        <translation>Diese Matrikelnummer ändert die Werte der Fragen mit dem Vermerk „erneut beantworten“. Ihre früheren Antworten gelten für andere Werte.</translation>
    </message>
    <message>
        <source>&amp;Answer again</source>
        <translation>&amp;Erneut beantworten</translation>
    </message>
</context>
<context>
    <name>ringside::HandsBox</name>
    <message>
        <source>Correct answer</source>
        <translation>Richtige Antwort</translation>
    </message>
    <message>
        <source>Votes for %1</source>
        <translation>Stimmen für %1</translation>
    </message>
</context>
<context>
    <name>ringside::Headline</name>
    <message>
        <source>Baseline: %1</source>
        <translation>Vergleichsbasis: %1</translation>
    </message>
</context>
<context>
    <name>ringside::HelpCard</name>
    <message>
        <source>Tab</source>
        <translation>Tab</translation>
    </message>
    <message>
        <source>Change the value of a control</source>
        <translation>Den Wert eines Bedienelements ändern</translation>
    </message>
    <message>
        <source>Commands</source>
        <translation>Befehle</translation>
    </message>
    <message>
        <source>Home End</source>
        <translation>Pos1 Ende</translation>
    </message>
    <message>
        <source>Esc</source>
        <translation>Esc</translation>
    </message>
    <message>
        <source>Ctrl+C</source>
        <translation>Strg+C</translation>
    </message>
    <message>
        <source>Copy the chart or the rows</source>
        <translation>Diagramm oder Zeilen kopieren</translation>
    </message>
    <message>
        <source>Del</source>
        <translation>Entf</translation>
    </message>
    <message>
        <source>Slow motion</source>
        <translation>Zeitlupe</translation>
    </message>
    <message>
        <source>Timeline, when it has the focus</source>
        <translation>Zeitleiste, wenn sie den Fokus hat</translation>
    </message>
    <message>
        <source>Everywhere</source>
        <translation>Überall</translation>
    </message>
    <message>
        <source>Keyboard shortcuts</source>
        <translation>Tastenkürzel</translation>
    </message>
    <message>
        <source>Zoom in or out</source>
        <translation>Vergrößern oder verkleinern</translation>
    </message>
    <message>
        <source>Show the whole run</source>
        <translation>Den ganzen Lauf zeigen</translation>
    </message>
    <message>
        <source>Go to the first or latest step</source>
        <translation>Zum ersten oder neuesten Schritt</translation>
    </message>
    <message>
        <source>Clear the selection</source>
        <translation>Auswahl aufheben</translation>
    </message>
    <message>
        <source>Go to the next control</source>
        <translation>Zum nächsten Bedienelement</translation>
    </message>
    <message>
        <source>Edit a run&apos;s name, tags and note</source>
        <translation>Name, Schlagwörter und Notiz eines Laufs</translation>
    </message>
    <message>
        <source>Move a run to the trash</source>
        <translation>Einen Lauf in den Papierkorb legen</translation>
    </message>
    <message>
        <source>Close a dialog or message</source>
        <translation>Dialog oder Meldung schließen</translation>
    </message>
    <message>
        <source>Shift+%1</source>
        <translation>Umschalt+%1</translation>
    </message>
    <message>
        <source>Select a link in the animation</source>
        <translation>Einen Link in der Animation auswählen</translation>
    </message>
    <message>
        <source>Scroll, or read a lane&apos;s intervals</source>
        <translation>Blättern oder die Abschnitte einer Spur lesen</translation>
    </message>
    <message>
        <source>Select a lane</source>
        <translation>Eine Spur auswählen</translation>
    </message>
</context>
<context>
    <name>ringside::HelpMenu</name>
    <message>
        <source>&amp;Glossary</source>
        <translation>&amp;Glossar</translation>
    </message>
    <message>
        <source>What is &amp;this?</source>
        <translation>&amp;Was ist das?</translation>
    </message>
    <message>
        <source>&amp;Command palette...</source>
        <translation>&amp;Befehlspalette …</translation>
    </message>
    <message>
        <source>&amp;About Ringside</source>
        <translation>&amp;Über Ringside</translation>
    </message>
    <message>
        <source>Setting: %1</source>
        <translation>Einstellung: %1</translation>
    </message>
    <message>
        <source>&amp;Manual</source>
        <translation>&amp;Handbuch</translation>
    </message>
    <message>
        <source>&amp;Keyboard shortcuts</source>
        <translation>&amp;Tastenkürzel</translation>
    </message>
</context>
<context>
    <name>ringside::ImportPage</name>
    <message>
        <source>Keep my scenario and add only the table</source>
        <translation>Mein Szenario behalten, nur die Tabelle ergänzen</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Import</source>
        <translation>Importieren</translation>
    </message>
    <message>
        <source>Import the available ranks</source>
        <translation>Vorhandene Ranks importieren</translation>
    </message>
    <message>
        <source>Explore in What if</source>
        <translation>In „Was wäre, wenn“ untersuchen</translation>
    </message>
    <message>
        <source>Import measurements</source>
        <translation>Messungen importieren</translation>
    </message>
    <message>
        <source>Measured workers</source>
        <translation>Gemessene Worker</translation>
    </message>
    <message>
        <source>Reading the files...</source>
        <translation>Dateien werden gelesen...</translation>
    </message>
    <message>
        <source>Nothing was imported.</source>
        <translation>Es wurde nichts importiert.</translation>
    </message>
    <message>
        <source>Warnings</source>
        <translation>Warnungen</translation>
    </message>
    <message>
        <source>Assumptions</source>
        <translation>Annahmen</translation>
    </message>
</context>
<context>
    <name>ringside::InspectorView</name>
    <message>
        <source>Inspector</source>
        <translation>Inspektor</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Kopieren</translation>
    </message>
    <message>
        <source>Nothing is selected</source>
        <translation>Nichts ausgewählt</translation>
    </message>
    <message>
        <source>Copy rows</source>
        <translation>Zeilen kopieren</translation>
    </message>
    <message>
        <source>Copy the rows as tab-separated text (Ctrl+C)</source>
        <translation>Zeilen als tabulatorgetrennten Text kopieren (Strg+C)</translation>
    </message>
    <message>
        <source>Simulate the cluster with and without this node&apos;s slowdown</source>
        <translation>Den Cluster mit und ohne Verlangsamung dieses Knotens simulieren</translation>
    </message>
    <message>
        <source>Recorded events</source>
        <translation>Aufgezeichnete Ereignisse</translation>
    </message>
    <message>
        <source>Click a node, link, message, wait or step to see its recorded events.</source>
        <translation>Klicken Sie auf Knoten, Link, Nachricht, Wartezeit oder Schritt, um die Ereignisse zu sehen.</translation>
    </message>
    <message>
        <source>What if %1 were not slow?</source>
        <translation>Was, wenn %1 nicht langsam wäre?</translation>
    </message>
</context>
<context>
    <name>ringside::JoinedMachines</name>
    <message>
        <source>A machine was rejected: its join request is malformed.</source>
        <translation>Ein Rechner wurde abgewiesen: Seine Beitrittsanfrage ist fehlerhaft.</translation>
    </message>
    <message>
        <source>%1 was rejected: the run has already started.</source>
        <translation>%1 wurde abgewiesen: Der Lauf hat bereits begonnen.</translation>
    </message>
    <message>
        <source>%1 was rejected: that machine has Ringside %2, but this computer has %3. Install the same version on both.</source>
        <translation>%1 wurde abgewiesen: Dort läuft Ringside %2, hier %3. Installieren Sie auf beiden dieselbe Version.</translation>
    </message>
    <message>
        <source>%1 was rejected because its floating-point results would differ. Its CPU supports only the %2 kernels, but this run uses the %3 kernels. To let that machine join, restart Ringside on this computer with this environment variable: GLIBC_TUNABLES=glibc.cpu.hwcaps=-AVX2,-FMA,-AVX512F</source>
        <translation>%1 wurde abgewiesen: Die CPU unterstützt nur die Kernel %2, der Lauf nutzt aber %3, die anders runden. Starten Sie Ringside auf diesem Rechner mit der Umgebungsvariablen GLIBC_TUNABLES=glibc.cpu.hwcaps=-AVX2,-FMA,-AVX512F neu.</translation>
    </message>
    <message>
        <source>%1 was rejected because its floating-point results may differ. That machine has glibc %2, but this computer has %3. Use the same version on both.</source>
        <translation>%1 wurde abgewiesen: Dort läuft glibc %2, hier %3, daher können Gleitkommaergebnisse abweichen. Verwenden Sie dieselbe Version.</translation>
    </message>
    <message>
        <source>%1 was rejected because its mathematical functions (glibc %2) round differently from this computer&apos;s (glibc %3).</source>
        <translation>%1 wurde abgewiesen, weil seine mathematischen Funktionen (glibc %2) anders runden als die dieses Rechners (glibc %3).</translation>
    </message>
    <message>
        <source>%1 was rejected: that machine has another revision of Ringside %2. Install the same package on both.</source>
        <translation>%1 wurde abgewiesen: Dort läuft eine andere Revision von Ringside %2. Installieren Sie auf beiden dasselbe Paket.</translation>
    </message>
</context>
<context>
    <name>ringside::KeptRuns</name>
    <message>
        <source>Open</source>
        <translation>Öffnen</translation>
    </message>
    <message>
        <source>Move to trash</source>
        <translation>In den Papierkorb</translation>
    </message>
    <message>
        <source>Keep</source>
        <translation>Behalten</translation>
    </message>
    <message>
        <source>scenario of a saved run</source>
        <translation>Szenario eines gespeicherten Laufs</translation>
    </message>
    <message>
        <source>The run &quot;%1&quot; (%2, %3) is unfinished: Ringside was terminated. The partial run is saved.</source>
        <translation>Der Lauf „%1“ (%2, %3) ist unvollständig: Ringside wurde beendet. Die bisherigen Daten sind gespeichert.</translation>
    </message>
    <message numerus="yes">
        <source>The library has %n more unfinished run(s).</source>
        <translation>
            <numerusform>Die Bibliothek enthält %n weiteren unvollständigen Lauf.</numerusform>
            <numerusform>Die Bibliothek enthält %n weitere unvollständige Läufe.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ringside::LayoutsControls</name>
    <message>
        <source>Limit the memory</source>
        <translation>Speicher begrenzen</translation>
    </message>
    <message>
        <source>Allow recomputation</source>
        <translation>Neuberechnung erlauben</translation>
    </message>
    <message>
        <source>Memory per worker</source>
        <translation>Speicher pro Worker</translation>
    </message>
    <message>
        <source>Global batch</source>
        <translation>Globaler Batch</translation>
    </message>
    <message>
        <source>Measured step</source>
        <translation>Gemessener Schritt</translation>
    </message>
    <message>
        <source>Sequences per step, on all replicas together</source>
        <translation>Sequenzen pro Schritt, auf allen Replikaten zusammen</translation>
    </message>
    <message>
        <source>none</source>
        <translation>keiner</translation>
    </message>
    <message>
        <source>The step time that you measured for the current layout. It scales all times.</source>
        <translation>Die Schrittzeit, die Sie für das aktuelle Layout gemessen haben. Sie skaliert alle Zeiten.</translation>
    </message>
</context>
<context>
    <name>ringside::LayoutsPage</name>
    <message>
        <source>Layouts need the model&apos;s layers, but this scenario has only a gradient size.</source>
        <translation>Layouts brauchen die Schichten des Modells, aber dieses Szenario hat nur eine Gradientengröße.</translation>
    </message>
    <message>
        <source>%1 has no layouts, because it is not a decoder-only transformer. Ringside knows only its size and compute time.</source>
        <translation>%1 hat keine Layouts, weil es kein reiner Decoder-Transformer ist. Ringside kennt nur seine Größe und Rechenzeit.</translation>
    </message>
    <message>
        <source>This scenario has only the size and compute time of %1. Layouts need its layers.</source>
        <translation>Dieses Szenario enthält nur die Größe und Rechenzeit von %1. Layouts brauchen seine Schichten.</translation>
    </message>
    <message>
        <source>Ranking the layouts …</source>
        <translation>Die Layouts werden bewertet …</translation>
    </message>
    <message>
        <source>All layouts train on the same global batch. Compute time is assumed to be proportional to the number of samples.</source>
        <translation>Alle Layouts trainieren mit demselben globalen Batch. Die Rechenzeit gilt als proportional zur Zahl der Beispiele.</translation>
    </message>
    <message>
        <source>Use the transformer %1</source>
        <translation>Den Transformer %1 verwenden</translation>
    </message>
    <message>
        <source>Why?</source>
        <translation>Warum?</translation>
    </message>
    <message>
        <source>These times are for an emulated cluster (%1), not for this computer.</source>
        <translation>Diese Zeiten gelten für einen emulierten Cluster (%1), nicht für diesen Rechner.</translation>
    </message>
    <message>
        <source>Fastest with a safe fit: %1 (%2, %3).</source>
        <translation>Schnellstes Layout, das sicher passt: %1 (%2, %3).</translation>
    </message>
    <message>
        <source>Fastest: %1 (%2, %3).</source>
        <translation>Am schnellsten: %1 (%2, %3).</translation>
    </message>
    <message>
        <source>Shows the textbook values of the current layout beside Ringside&apos;s</source>
        <translation>Zeigt die Lehrbuchwerte des aktuellen Layouts neben denen von Ringside</translation>
    </message>
    <message>
        <source>Not changed. %1</source>
        <translation>Nicht geändert. %1</translation>
    </message>
    <message>
        <source>Layout: %1</source>
        <translation>Layout: %1</translation>
    </message>
    <message>
        <source>The global batch must be a multiple of this layout&apos;s %1 replicas.</source>
        <translation>Der globale Batch muss ein Vielfaches der %1 Replikate dieses Layouts sein.</translation>
    </message>
    <message>
        <source>Enter the step time of the current layout, such as 4.9 s or 800 ms.</source>
        <translation>Geben Sie die Schrittzeit des aktuellen Layouts ein, etwa 4,9 s oder 800 ms.</translation>
    </message>
    <message>
        <source>A step of %1 is not plausible for this layout. Check the unit and the global batch.</source>
        <translation>Ein Schritt von %1 ist für dieses Layout nicht plausibel. Prüfen Sie die Einheit und den globalen Batch.</translation>
    </message>
    <message>
        <source>The setup has none of these layouts. Click a row to choose it.</source>
        <translation>Das Setup hat keines dieser Layouts. Klicken Sie auf eine Zeile, um sie zu wählen.</translation>
    </message>
    <message>
        <source>Simulating …</source>
        <translation>Simulation läuft …</translation>
    </message>
</context>
<context>
    <name>ringside::LayoutsTable</name>
    <message>
        <source>Layouts</source>
        <translation>Layouts</translation>
    </message>
    <message>
        <source>Data × pipeline × tensor</source>
        <translation>Daten × Pipeline × Tensor</translation>
    </message>
    <message>
        <source>Memory per GPU</source>
        <translation>Speicher pro GPU</translation>
    </message>
    <message>
        <source>Memory per worker</source>
        <translation>Speicher pro Worker</translation>
    </message>
    <message>
        <source>Step time</source>
        <translation>Schrittzeit</translation>
    </message>
    <message>
        <source>MFU</source>
        <translation>MFU</translation>
    </message>
    <message>
        <source>Schedule</source>
        <translation>Schedule</translation>
    </message>
    <message>
        <source>tie</source>
        <translation>gleich</translation>
    </message>
    <message>
        <source>Model FLOPs utilization: the fraction of the GPUs&apos; peak that the model uses</source>
        <translation>Model FLOPs Utilization: der Anteil der maximalen Rechenleistung der GPUs, den das Modell nutzt</translation>
    </message>
    <message>
        <source>Memory:</source>
        <translation>Speicher:</translation>
    </message>
    <message>
        <source>GPU: %1</source>
        <translation>GPU: %1</translation>
    </message>
    <message>
        <source>limit</source>
        <translation>Grenze</translation>
    </message>
    <message>
        <source>Time:</source>
        <translation>Zeit:</translation>
    </message>
    <message>
        <source>Layout</source>
        <translation>Layout</translation>
    </message>
    <message>
        <source>Micro-batch</source>
        <translation>Mikro-Batch</translation>
    </message>
    <message>
        <source>Current: %1</source>
        <translation>Aktuell: %1</translation>
    </message>
</context>
<context>
    <name>ringside::Lecture</name>
    <message>
        <source>Simulated</source>
        <translation>Simuliert</translation>
    </message>
    <message>
        <source>Recorded</source>
        <translation>Aufzeichnung</translation>
    </message>
    <message>
        <source>One moment …</source>
        <translation>Einen Moment …</translation>
    </message>
    <message>
        <source>This epoch so far</source>
        <translation>Diese Epoche bisher</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 s</translation>
    </message>
    <message>
        <source>The answer</source>
        <translation>Die Antwort</translation>
    </message>
    <message>
        <source>Give students 30 seconds to decide on their own.</source>
        <translation>Geben Sie allen 30 Sekunden, um sich allein zu entscheiden.</translation>
    </message>
    <message>
        <source>Who votes for A? Who votes for B?</source>
        <translation>Wer stimmt für A? Wer stimmt für B?</translation>
    </message>
    <message>
        <source>Let the run finish before you explain.</source>
        <translation>Warten Sie mit der Erklärung bis zum Ende des Laufs.</translation>
    </message>
    <message>
        <source>Ask two students for their explanation before you give yours.</source>
        <translation>Lassen Sie zuerst zwei Studierende das Ergebnis erklären.</translation>
    </message>
    <message>
        <source>Most of you predicted this result. What explains it?</source>
        <translation>Die meisten haben dieses Ergebnis vorhergesagt. Wie erklärt es sich?</translation>
    </message>
    <message>
        <source>End of the lesson</source>
        <translation>Ende der Lektion</translation>
    </message>
    <message>
        <source>Next lesson</source>
        <translation>Nächste Lektion</translation>
    </message>
    <message>
        <source>Question</source>
        <translation>Frage</translation>
    </message>
    <message>
        <source>Count the votes</source>
        <translation>Stimmen zählen</translation>
    </message>
    <message>
        <source>Live run</source>
        <translation>Live-Lauf</translation>
    </message>
    <message>
        <source>Worker processes train for about %1 s.</source>
        <translation>Die Worker-Prozesse trainieren etwa %1 s lang.</translation>
    </message>
    <message>
        <source>Result and predictions</source>
        <translation>Ergebnis und Vorhersagen</translation>
    </message>
    <message>
        <source>Explanation</source>
        <translation>Erklärung</translation>
    </message>
    <message>
        <source>Variation of the experiment</source>
        <translation>Variante des Experiments</translation>
    </message>
    <message>
        <source>Results side by side</source>
        <translation>Ergebnisse im Vergleich</translation>
    </message>
    <message>
        <source>Correct answer</source>
        <translation>Richtige Antwort</translation>
    </message>
    <message>
        <source>Transfer question</source>
        <translation>Transferfrage</translation>
    </message>
    <message>
        <source>Training is running.</source>
        <translation>Das Training läuft.</translation>
    </message>
    <message>
        <source>Epoch time</source>
        <translation>Epochenzeit</translation>
    </message>
    <message>
        <source>Most votes: %1. What explains the result?</source>
        <translation>Meiste Stimmen: %1. Was erklärt das Ergebnis?</translation>
    </message>
    <message>
        <source>What explains the result?</source>
        <translation>Was erklärt das Ergebnis?</translation>
    </message>
    <message>
        <source>Your votes</source>
        <translation>Stimmen</translation>
    </message>
    <message>
        <source>%1, with your votes</source>
        <translation>%1, mit Stimmen</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>Ergebnis</translation>
    </message>
    <message>
        <source>Each worker is a real process. Watch which workers wait.</source>
        <translation>Jeder Worker ist ein echter Prozess. Achten Sie darauf, welche Worker warten.</translation>
    </message>
    <message>
        <source>Type each vote count and press Enter. If fewer than a third are right, let students discuss in pairs for a minute. Then vote again.</source>
        <translation>Geben Sie jede Stimmenzahl ein und drücken Sie Enter. Liegt weniger als ein Drittel richtig, lassen Sie eine Minute zu zweit diskutieren und erneut abstimmen.</translation>
    </message>
    <message>
        <source>Most of you assumed: “%1” Why does the run show otherwise?</source>
        <translation>Die meisten nahmen an: „%1“ Das Ergebnis ist ein anderes. Warum?</translation>
    </message>
    <message>
        <source>Try again</source>
        <translation>Erneut versuchen</translation>
    </message>
    <message>
        <source>Summary</source>
        <translation>Zusammenfassung</translation>
    </message>
    <message>
        <source>The simulation is running.</source>
        <translation>Die Simulation läuft.</translation>
    </message>
    <message>
        <source>Simulating …</source>
        <translation>Simulation läuft …</translation>
    </message>
</context>
<context>
    <name>ringside::LensPlayer</name>
    <message>
        <source>update complete</source>
        <translation>Update vollständig</translation>
    </message>
    <message>
        <source>1 s on screen = %1</source>
        <translation>1 s am Schirm = %1</translation>
    </message>
    <message>
        <source>%1 of compute, sped up</source>
        <translation>Zeitraffer: %1 Rechnen</translation>
    </message>
    <message>
        <source>frame %1 of %2</source>
        <translation>Frame %1 von %2</translation>
    </message>
    <message>
        <source>step complete</source>
        <translation>Schritt beendet</translation>
    </message>
</context>
<context>
    <name>ringside::LessonList</name>
    <message>
        <source>Lessons</source>
        <translation>Lektionen</translation>
    </message>
    <message>
        <source>&amp;Present in class</source>
        <translation>In der Vorlesung &amp;präsentieren</translation>
    </message>
    <message>
        <source>Share as &amp;web page...</source>
        <translation>Als &amp;Webseite teilen ...</translation>
    </message>
    <message>
        <source>More lessons</source>
        <translation>Weitere Lektionen</translation>
    </message>
    <message>
        <source>Present three lessons in 25 minutes</source>
        <translation>Drei Lektionen in 25 Minuten präsentieren</translation>
    </message>
    <message>
        <source>Add a lesson file...</source>
        <translation>Lektionsdatei hinzufügen ...</translation>
    </message>
    <message>
        <source>Homework</source>
        <translation>Hausaufgabe</translation>
    </message>
    <message>
        <source>Name and student ID...</source>
        <translation>Name und Matrikelnummer ...</translation>
    </message>
    <message>
        <source>Hand in...</source>
        <translation>Abgeben ...</translation>
    </message>
    <message>
        <source>done</source>
        <translation>erledigt</translation>
    </message>
    <message>
        <source>in progress</source>
        <translation>begonnen</translation>
    </message>
    <message>
        <source>Lessons: %1 of %2 done</source>
        <translation>Lektionen: %1 von %2 erledigt</translation>
    </message>
    <message>
        <source>Enter your student ID first: it sets the numbers in your questions.</source>
        <translation>Geben Sie zuerst Ihre Matrikelnummer ein: Sie bestimmt die Zahlen in Ihren Fragen.</translation>
    </message>
    <message>
        <source>Student ID: %1</source>
        <translation>Matrikelnummer: %1</translation>
    </message>
    <message>
        <source>Continue</source>
        <translation>Fortsetzen</translation>
    </message>
    <message>
        <source>Start</source>
        <translation>Starten</translation>
    </message>
    <message>
        <source>Your lessons</source>
        <translation>Eigene Lektionen</translation>
    </message>
</context>
<context>
    <name>ringside::LessonWindow</name>
    <message>
        <source>Answer</source>
        <translation>Antworten</translation>
    </message>
    <message>
        <source>Skip the question</source>
        <translation>Frage überspringen</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>Weiter</translation>
    </message>
    <message>
        <source>Next lesson</source>
        <translation>Nächste Lektion</translation>
    </message>
    <message>
        <source>Finish</source>
        <translation>Fertig</translation>
    </message>
    <message>
        <source>Not quite.</source>
        <translation>Nicht ganz.</translation>
    </message>
    <message>
        <source>Lesson</source>
        <translation>Lektion</translation>
    </message>
    <message>
        <source>Situation</source>
        <translation>Situation</translation>
    </message>
    <message>
        <source>Question</source>
        <translation>Frage</translation>
    </message>
    <message>
        <source>Why</source>
        <translation>Warum</translation>
    </message>
    <message>
        <source>Transfer</source>
        <translation>Transfer</translation>
    </message>
    <message>
        <source>Answer again</source>
        <translation>Noch einmal antworten</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 s</translation>
    </message>
    <message>
        <source>Show me</source>
        <translation>Zeigen</translation>
    </message>
    <message>
        <source>Select with letter or arrow keys. Enter: submit. Page Up: back.</source>
        <translation>Mit Buchstaben- oder Pfeiltasten wählen. Enter: bestätigen. Bild auf: zurück.</translation>
    </message>
    <message>
        <source>Type the letters in order. Enter: submit. Page Up: back.</source>
        <translation>Buchstaben der Reihe nach eingeben. Enter: bestätigen. Bild auf: zurück.</translation>
    </message>
    <message>
        <source>Type a number. Enter: submit. Page Up: back.</source>
        <translation>Zahl eingeben. Enter: bestätigen. Bild auf: zurück.</translation>
    </message>
    <message>
        <source>Draw with the mouse, or select a point with Left/Right and move it with Up/Down (Shift: finer). Enter: submit.</source>
        <translation>Mit der Maus zeichnen oder einen Punkt mit Links/Rechts wählen und mit Auf/Ab bewegen (Umschalt: feiner). Enter: bestätigen.</translation>
    </message>
    <message>
        <source>Submit</source>
        <translation>Bestätigen</translation>
    </message>
    <message>
        <source>The run starts when you submit your prediction. Settings and results are hidden until then.</source>
        <translation>Der Lauf startet, wenn Sie Ihre Vorhersage bestätigen. Bis dahin sind Einstellungen und Ergebnisse verborgen.</translation>
    </message>
    <message>
        <source>Answer the question first. You may guess.</source>
        <translation>Beantworten Sie zuerst die Frage. Sie dürfen raten.</translation>
    </message>
    <message>
        <source>Correct.</source>
        <translation>Das stimmt.</translation>
    </message>
    <message>
        <source>You may have assumed: %1</source>
        <translation>Vielleicht nahmen Sie an: %1</translation>
    </message>
    <message>
        <source>Restart this lesson</source>
        <translation>Lektion neu starten</translation>
    </message>
    <message>
        <source>Page Down: next. Page Up: back.</source>
        <translation>Bild ab: weiter. Bild auf: zurück.</translation>
    </message>
    <message>
        <source>Page Down and Page Up turn pages. Select an answer with letter or arrow keys and submit it with Enter. Tab moves the focus and Enter activates a link. Esc closes the lesson and keeps your progress.</source>
        <translation>Bild ab und Bild auf blättern. Wählen Sie eine Antwort mit Buchstaben- oder Pfeiltasten und bestätigen Sie mit Enter. Tab bewegt den Fokus, Enter öffnet einen Link. Esc schließt die Lektion; Ihr Fortschritt bleibt erhalten.</translation>
    </message>
    <message numerus="yes">
        <source>per epoch (cluster time). %n step(s) completed.</source>
        <translation>
            <numerusform>pro Epoche (Clusterzeit). %n Schritt abgeschlossen.</numerusform>
            <numerusform>pro Epoche (Clusterzeit). %n Schritte abgeschlossen.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>so far in this epoch (cluster time). %n step(s) completed.</source>
        <translation>
            <numerusform>bisher in dieser Epoche (Clusterzeit). %n Schritt abgeschlossen.</numerusform>
            <numerusform>bisher in dieser Epoche (Clusterzeit). %n Schritte abgeschlossen.</numerusform>
        </translation>
    </message>
    <message>
        <source>Training is running.</source>
        <translation>Das Training läuft.</translation>
    </message>
    <message>
        <source>Starting worker processes …</source>
        <translation>Worker-Prozesse werden gestartet …</translation>
    </message>
    <message>
        <source>Your prediction: %1.</source>
        <translation>Ihre Vorhersage: %1.</translation>
    </message>
    <message>
        <source>Skip to result</source>
        <translation>Zum Ergebnis</translation>
    </message>
    <message>
        <source>Page Down: skip to the result.</source>
        <translation>Bild ab: zum Ergebnis springen.</translation>
    </message>
    <message>
        <source>Your prediction: %1. Result: %2.</source>
        <translation>Ihre Vorhersage: %1. Ergebnis: %2.</translation>
    </message>
    <message>
        <source>Result: %1.</source>
        <translation>Ergebnis: %1.</translation>
    </message>
    <message>
        <source>You predicted %1; the result is %2.</source>
        <translation>Sie haben %1 vorhergesagt; das Ergebnis ist %2.</translation>
    </message>
    <message>
        <source>What explains the result?</source>
        <translation>Was erklärt das Ergebnis?</translation>
    </message>
    <message>
        <source>Run again</source>
        <translation>Erneut ausführen</translation>
    </message>
    <message>
        <source>Inspect the run</source>
        <translation>Lauf untersuchen</translation>
    </message>
    <message>
        <source>Click an item to see its explanation.</source>
        <translation>Ein Klick zeigt die Erklärung.</translation>
    </message>
    <message>
        <source>Tab and Enter: open an item. Page Down: show the next item.</source>
        <translation>Tab und Enter: Eintrag öffnen. Bild ab: nächsten Eintrag zeigen.</translation>
    </message>
    <message>
        <source>Run with real processes</source>
        <translation>Mit echten Prozessen ausführen</translation>
    </message>
    <message>
        <source>Variation</source>
        <translation>Variante</translation>
    </message>
    <message>
        <source>Your progress is kept.</source>
        <translation>Ihr Fortschritt bleibt erhalten.</translation>
    </message>
    <message>
        <source>Preparing the lesson …</source>
        <translation>Die Lektion wird vorbereitet …</translation>
    </message>
    <message>
        <source>Page Down: next.</source>
        <translation>Bild ab: weiter.</translation>
    </message>
    <message>
        <source>Skips the run and computes its result in the simulator.</source>
        <translation>Überspringt den Lauf und berechnet sein Ergebnis im Simulator.</translation>
    </message>
    <message>
        <source>You predicted %1; the actual time was %2.</source>
        <translation>Sie haben %1 vorhergesagt; es dauerte %2.</translation>
    </message>
    <message>
        <source>The run did not finish, so simulated results are shown. Cause: %1</source>
        <translation>Der Lauf wurde nicht abgeschlossen: %1 Stattdessen werden simulierte Ergebnisse gezeigt.</translation>
    </message>
    <message>
        <source>At x = %1 you predicted %2; the result is %3.</source>
        <translation>Bei x = %1 haben Sie %2 vorhergesagt; das Ergebnis ist %3.</translation>
    </message>
    <message>
        <source>All lessons (Esc)</source>
        <translation>Alle Lektionen (Esc)</translation>
    </message>
    <message>
        <source>Lesson text</source>
        <translation>Lektionstext</translation>
    </message>
    <message>
        <source>The run did not finish. Cause: %1</source>
        <translation>Der Lauf wurde nicht abgeschlossen. Ursache: %1</translation>
    </message>
    <message>
        <source>Cannot open the lesson.</source>
        <translation>Die Lektion lässt sich nicht öffnen.</translation>
    </message>
    <message>
        <source>Try again</source>
        <translation>Erneut versuchen</translation>
    </message>
    <message>
        <source>The simulation is running.</source>
        <translation>Die Simulation läuft.</translation>
    </message>
    <message>
        <source>Your student ID changes the numbers of this question. Answer it again.</source>
        <translation>Ihre Matrikelnummer ändert die Werte dieser Frage. Beantworten Sie sie erneut.</translation>
    </message>
    <message>
        <source>Read on</source>
        <translation>Weiterlesen</translation>
    </message>
</context>
<context>
    <name>ringside::Lessons</name>
    <message>
        <source>&amp;Hand in...</source>
        <translation>&amp;Abgeben ...</translation>
    </message>
    <message>
        <source>Lesson &amp;file...</source>
        <translation>Lektions&amp;datei ...</translation>
    </message>
    <message>
        <source>Open a lesson</source>
        <translation>Lektion öffnen</translation>
    </message>
    <message>
        <source>Lessons (*.md)</source>
        <translation>Lektionen (*.md)</translation>
    </message>
    <message>
        <source>Open</source>
        <translation>Öffnen</translation>
    </message>
    <message>
        <source>Hand in</source>
        <translation>Abgeben</translation>
    </message>
    <message>
        <source>Answers (*.answers)</source>
        <translation>Antworten (*.answers)</translation>
    </message>
    <message>
        <source>Share a lesson as a web page</source>
        <translation>Lektion als Webseite weitergeben</translation>
    </message>
    <message>
        <source>Web pages (*.html)</source>
        <translation>Webseiten (*.html)</translation>
    </message>
    <message>
        <source>Boo&amp;kmark this moment in a lesson...</source>
        <translation>Diesen &amp;Moment in einer Lektion speichern ...</translation>
    </message>
    <message>
        <source>&amp;Name and student ID...</source>
        <translation>&amp;Name und Matrikelnummer ...</translation>
    </message>
    <message>
        <source>Exporting the page. This takes a few seconds.</source>
        <translation>Die Seite wird exportiert. Das dauert einige Sekunden.</translation>
    </message>
    <message>
        <source>Lesson saved to %1. Open it in any browser.</source>
        <translation>Lektion unter %1 gespeichert. Sie läuft in jedem Browser.</translation>
    </message>
    <message>
        <source>Cannot save the page: %1</source>
        <translation>Die Seite kann nicht gespeichert werden: %1</translation>
    </message>
    <message>
        <source>No step to bookmark yet. Start a run first.</source>
        <translation>Noch kein Schritt zum Speichern. Starten Sie zuerst einen Lauf.</translation>
    </message>
    <message>
        <source>Bookmark saved to %1.</source>
        <translation>Lesezeichen in %1 gespeichert.</translation>
    </message>
    <message>
        <source>Cannot save the bookmark: %1</source>
        <translation>Das Lesezeichen kann nicht gespeichert werden: %1</translation>
    </message>
    <message>
        <source>Answers saved to %1. Hand in this file.</source>
        <translation>Antworten unter %1 gespeichert. Geben Sie diese Datei ab.</translation>
    </message>
    <message>
        <source>Cannot save the answers: %1</source>
        <translation>Die Antworten können nicht gespeichert werden: %1</translation>
    </message>
    <message>
        <source>All &amp;lessons</source>
        <translation>Alle &amp;Lektionen</translation>
    </message>
    <message>
        <source>You can now hand in your answers.</source>
        <translation>Sie können Ihre Antworten jetzt abgeben.</translation>
    </message>
    <message>
        <source>Hand in...</source>
        <translation>Abgeben …</translation>
    </message>
    <message>
        <source>Comparison from a lesson</source>
        <translation>Vergleich aus einer Lektion</translation>
    </message>
</context>
<context>
    <name>ringside::LibraryCard</name>
    <message>
        <source>loss</source>
        <translation>Loss</translation>
    </message>
    <message>
        <source>no steps</source>
        <translation>0 Schritte</translation>
    </message>
    <message>
        <source>epoch time</source>
        <translation>Epochenzeit</translation>
    </message>
    <message>
        <source>Hide %1 runs</source>
        <translation>%1 Läufe ausblenden</translation>
    </message>
    <message>
        <source>Show %1 runs</source>
        <translation>%1 Läufe anzeigen</translation>
    </message>
</context>
<context>
    <name>ringside::LibraryFolder</name>
    <message>
        <source>The trash is empty.</source>
        <translation>Der Papierkorb ist leer.</translation>
    </message>
    <message>
        <source>Saved to %1</source>
        <translation>Unter %1 gespeichert</translation>
    </message>
</context>
<context>
    <name>ringside::LibraryPanel</name>
    <message>
        <source>newest first</source>
        <translation>neueste zuerst</translation>
    </message>
    <message>
        <source>oldest first</source>
        <translation>älteste zuerst</translation>
    </message>
    <message>
        <source>by name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>by architecture</source>
        <translation>Architektur</translation>
    </message>
    <message>
        <source>fastest epoch</source>
        <translation>Epochenzeit</translation>
    </message>
    <message>
        <source>best accuracy</source>
        <translation>Genauigkeit</translation>
    </message>
    <message>
        <source>&amp;Open</source>
        <translation>Ö&amp;ffnen</translation>
    </message>
    <message>
        <source>&amp;Name, tags and note...</source>
        <translation>&amp;Name, Schlagwörter und Notiz …</translation>
    </message>
    <message>
        <source>&amp;Export...</source>
        <translation>&amp;Exportieren …</translation>
    </message>
    <message>
        <source>&amp;Undo</source>
        <translation>&amp;Rückgängig</translation>
    </message>
    <message>
        <source>Open</source>
        <translation>Öffnen</translation>
    </message>
    <message>
        <source>Compare</source>
        <translation>Vergleich</translation>
    </message>
    <message>
        <source>More</source>
        <translation>Mehr</translation>
    </message>
    <message numerus="yes">
        <source>%n run(s) moved to the trash.</source>
        <translation>
            <numerusform>%n Lauf in den Papierkorb gelegt.</numerusform>
            <numerusform>%n Läufe in den Papierkorb gelegt.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n run(s)</source>
        <translation>
            <numerusform>%n Lauf</numerusform>
            <numerusform>%n Läufe</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 of %2 runs</source>
        <translation>%1 von %2 Läufen</translation>
    </message>
    <message>
        <source>Looking for runs...</source>
        <translation>Suche nach Läufen …</translation>
    </message>
    <message>
        <source>No run matches the search.</source>
        <translation>Kein Lauf passt zur Suche.</translation>
    </message>
    <message>
        <source>The trash is empty.</source>
        <translation>Der Papierkorb ist leer.</translation>
    </message>
    <message>
        <source>Trash (%1)</source>
        <translation>Korb (%1)</translation>
    </message>
    <message>
        <source>Epochs as a table (*.csv)</source>
        <translation>Epochen als Tabelle (*.csv)</translation>
    </message>
    <message>
        <source>Epochs as JSON (*.json)</source>
        <translation>Epochen als JSON (*.json)</translation>
    </message>
    <message>
        <source>Search runs</source>
        <translation>Läufe durchsuchen</translation>
    </message>
    <message>
        <source>Enter text or filters, such as tag:paper, kind:ring, is:unfinished</source>
        <translation>Text oder Filter eingeben, etwa tag:paper, kind:ring, is:unfinished</translation>
    </message>
    <message>
        <source>Sort order</source>
        <translation>Sortierung</translation>
    </message>
    <message>
        <source>Saved runs</source>
        <translation>Gespeicherte Läufe</translation>
    </message>
    <message>
        <source>&amp;Compare selected</source>
        <translation>Auswahl &amp;vergleichen</translation>
    </message>
    <message>
        <source>Reuse &amp;scenario</source>
        <translation>Szenario &amp;wiederverwenden</translation>
    </message>
    <message>
        <source>Show in &amp;folder</source>
        <translation>Im &amp;Ordner zeigen</translation>
    </message>
    <message>
        <source>Move to &amp;trash</source>
        <translation>In den &amp;Papierkorb</translation>
    </message>
    <message>
        <source>&amp;Restore</source>
        <translation>&amp;Zurückholen</translation>
    </message>
    <message>
        <source>Restore</source>
        <translation>Zurück</translation>
    </message>
    <message>
        <source>Empty trash...</source>
        <translation>Korb leeren …</translation>
    </message>
    <message>
        <source>More actions for the selected runs</source>
        <translation>Weitere Aktionen für die gewählten Läufe</translation>
    </message>
    <message numerus="yes">
        <source>%n run(s) restored.</source>
        <translation>
            <numerusform>%n Lauf wiederhergestellt.</numerusform>
            <numerusform>%n Läufe wiederhergestellt.</numerusform>
        </translation>
    </message>
    <message>
        <source>Show the two selected runs side by side</source>
        <translation>Die beiden gewählten Läufe nebeneinander zeigen</translation>
    </message>
    <message>
        <source>Select two runs (Ctrl+click) to compare them</source>
        <translation>Zwei Läufe wählen (Strg+Klick), um sie zu vergleichen</translation>
    </message>
    <message>
        <source>Runs are saved here automatically. Press Run to start one.</source>
        <translation>Läufe werden hier automatisch gespeichert. Drücken Sie „Start“.</translation>
    </message>
    <message>
        <source>Show the trash (runs: %1)</source>
        <translation>Papierkorb anzeigen (Läufe: %1)</translation>
    </message>
    <message>
        <source>Export run</source>
        <translation>Lauf exportieren</translation>
    </message>
    <message>
        <source>Run file (*.ringside)</source>
        <translation>Laufdatei (*.ringside)</translation>
    </message>
    <message>
        <source>Cannot open a file manager. The run file is in %1.</source>
        <translation>Der Dateimanager lässt sich nicht öffnen. Die Laufdatei liegt in %1.</translation>
    </message>
    <message>
        <source>Empty trash</source>
        <translation>Papierkorb leeren</translation>
    </message>
    <message numerus="yes">
        <source>Permanently delete %n run(s)? This cannot be undone.</source>
        <translation>
            <numerusform>%n Lauf endgültig löschen? Das lässt sich nicht rückgängig machen.</numerusform>
            <numerusform>%n Läufe endgültig löschen? Das lässt sich nicht rückgängig machen.</numerusform>
        </translation>
    </message>
    <message>
        <source>Delete permanently</source>
        <translation>Endgültig löschen</translation>
    </message>
    <message>
        <source>This run is open and cannot be moved to the trash. Open another run first.</source>
        <translation>Dieser Lauf ist geöffnet und kann nicht in den Papierkorb gelegt werden. Öffnen Sie zuerst einen anderen.</translation>
    </message>
    <message numerus="yes">
        <source>; %n unfinished (partly saved)</source>
        <translation>
            <numerusform>; %n unvollständig (teilweise gespeichert)</numerusform>
            <numerusform>; %n unvollständig (teilweise gespeichert)</numerusform>
        </translation>
    </message>
    <message>
        <source>Search, e.g. kind:ring</source>
        <translation>Suche, z. B. kind:ring</translation>
    </message>
    <message>
        <source>E&amp;xpand series</source>
        <translation>Serie ausk&amp;lappen</translation>
    </message>
    <message>
        <source>Co&amp;llapse series</source>
        <translation>Serie ein&amp;klappen</translation>
    </message>
    <message>
        <source>Compare the fastest run at the largest worker count with its baseline</source>
        <translation>Den schnellsten Lauf bei der größten Worker-Zahl mit seinem Referenzlauf vergleichen</translation>
    </message>
</context>
<context>
    <name>ringside::LinkSpeedButtons</name>
    <message>
        <source>Between racks</source>
        <translation>Zwischen Racks</translation>
    </message>
    <message>
        <source>Link of %1</source>
        <translation>Link von %1</translation>
    </message>
</context>
<context>
    <name>ringside::LiveChanges</name>
    <message>
        <source>Not applied: %1.</source>
        <translation>Nicht übernommen: %1.</translation>
    </message>
    <message>
        <source>The run restarts because it cannot take the change: %1.</source>
        <translation>Der Lauf startet neu, weil er die Änderung nicht übernehmen kann: %1.</translation>
    </message>
</context>
<context>
    <name>ringside::MachineTable</name>
    <message>
        <source>%1, %2</source>
        <comment>two nodes</comment>
        <translation>%1, %2</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <comment>several nodes</comment>
        <translation>%1 bis %2</translation>
    </message>
    <message>
        <source>ready</source>
        <translation>bereit</translation>
    </message>
    <message>
        <source>Machine</source>
        <translation>Rechner</translation>
    </message>
    <message>
        <source>Cores</source>
        <translation>Kerne</translation>
    </message>
    <message>
        <source>Round trip</source>
        <translation>Umlaufzeit</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Zustand</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <comment>cores</comment>
        <translation>%1 von %2</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>Warten</translation>
    </message>
    <message>
        <source>reconnecting …</source>
        <translation>verbindet neu …</translation>
    </message>
    <message>
        <source>training</source>
        <translation>trainiert</translation>
    </message>
    <message>
        <source>ready, unused</source>
        <translation>bereit, ungenutzt</translation>
    </message>
    <message>
        <source>Connected machines</source>
        <translation>Verbundene Rechner</translation>
    </message>
    <message>
        <source>Instruction set</source>
        <translation>CPU-Kernel</translation>
    </message>
</context>
<context>
    <name>ringside::MachinesWindow</name>
    <message>
        <source>Command</source>
        <translation>Befehl</translation>
    </message>
    <message>
        <source>Run on &amp;this computer again</source>
        <translation>Wieder auf diesem &amp;Rechner laufen</translation>
    </message>
    <message>
        <source>Machines</source>
        <translation>Rechner</translation>
    </message>
    <message>
        <source>Copy the command</source>
        <translation>Den Befehl kopieren</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Kopieren</translation>
    </message>
    <message>
        <source>Copied</source>
        <translation>Kopiert</translation>
    </message>
    <message>
        <source>No machine has joined yet</source>
        <translation>Noch kein Rechner verbunden</translation>
    </message>
    <message numerus="yes">
        <source>%n machine(s)</source>
        <translation>
            <numerusform>%n Rechner</numerusform>
            <numerusform>%n Rechner</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n core(s)</source>
        <translation>
            <numerusform>%n Kern</numerusform>
            <numerusform>%n Kerne</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>R&amp;un on %n machine(s)</source>
        <translation>
            <numerusform>A&amp;uf %n Rechner trainieren</numerusform>
            <numerusform>A&amp;uf %n Rechnern trainieren</numerusform>
        </translation>
    </message>
    <message>
        <source>…</source>
        <translation>…</translation>
    </message>
    <message>
        <source>Copy the command for %1</source>
        <translation>Den Befehl für %1 kopieren</translation>
    </message>
    <message>
        <source>Join code</source>
        <translation>Beitrittscode</translation>
    </message>
    <message>
        <source>Each machine needs the same Ringside version and network access to this computer.</source>
        <translation>Jeder Rechner braucht dieselbe Ringside-Version und Netzwerkzugriff auf diesen Rechner.</translation>
    </message>
    <message>
        <source>Run on each machine</source>
        <translation>Auf jedem Rechner ausführen</translation>
    </message>
    <message>
        <source>Enter this join code</source>
        <translation>Beitrittscode eingeben</translation>
    </message>
    <message>
        <source>Copy the join code</source>
        <translation>Beitrittscode kopieren</translation>
    </message>
    <message>
        <source>Or launch remotely from a terminal on this computer</source>
        <translation>Oder per Terminal von diesem Rechner aus starten</translation>
    </message>
    <message>
        <source>R&amp;un remotely</source>
        <translation>&amp;Verteilt ausführen</translation>
    </message>
    <message>
        <source>If the connection fails, try another address of this computer: %1</source>
        <translation>Falls die Verbindung scheitert, eine andere Adresse versuchen: %1</translation>
    </message>
    <message>
        <source>&amp;Measure the links again</source>
        <translation>Links erneut &amp;messen</translation>
    </message>
    <message>
        <source>Otherwise the next run uses the links that were measured before.</source>
        <translation>Sonst verwendet der nächste Lauf die zuvor gemessenen Links.</translation>
    </message>
</context>
<context>
    <name>ringside::MainTabs</name>
    <message>
        <source>%1 tab</source>
        <translation>Tab „%1“</translation>
    </message>
    <message>
        <source>Enlar&amp;ge the focused panel</source>
        <translation>A&amp;ktiven Bereich vergrößern</translation>
    </message>
</context>
<context>
    <name>ringside::MainWindow</name>
    <message>
        <source>Ringside: %1, %2[*]</source>
        <translation>Ringside: %1, %2[*]</translation>
    </message>
    <message>
        <source>&amp;File</source>
        <translation>&amp;Datei</translation>
    </message>
    <message>
        <source>&amp;Quit</source>
        <translation>B&amp;eenden</translation>
    </message>
    <message>
        <source>&amp;Edit</source>
        <translation>&amp;Bearbeiten</translation>
    </message>
    <message>
        <source>&amp;View</source>
        <translation>&amp;Ansicht</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>&amp;Hilfe</translation>
    </message>
    <message>
        <source>&amp;Run</source>
        <comment>menu</comment>
        <translation>&amp;Lauf</translation>
    </message>
    <message>
        <source>&amp;Lessons</source>
        <translation>Le&amp;ktionen</translation>
    </message>
    <message>
        <source>%1 The partial run is saved.</source>
        <translation>%1 Die bisherigen Daten sind gespeichert.</translation>
    </message>
    <message>
        <source>&amp;Library</source>
        <translation>Bib&amp;liothek</translation>
    </message>
    <message>
        <source>&amp;Inspector</source>
        <translation>&amp;Inspektor</translation>
    </message>
    <message>
        <source>Go to</source>
        <translation>Gehe zu</translation>
    </message>
</context>
<context>
    <name>ringside::ManualWindow</name>
    <message>
        <source>Manual</source>
        <translation>Handbuch</translation>
    </message>
    <message>
        <source>&amp;Back</source>
        <translation>&amp;Zurück</translation>
    </message>
    <message>
        <source>&amp;Contents</source>
        <translation>&amp;Inhalt</translation>
    </message>
    <message>
        <source>Find on this page</source>
        <translation>Auf dieser Seite suchen</translation>
    </message>
</context>
<context>
    <name>ringside::MarksDialog</name>
    <message>
        <source>Name, tags and note</source>
        <translation>Name, Schlagwörter und Notiz</translation>
    </message>
    <message>
        <source>lecture 3, slow worker</source>
        <translation>Vorlesung 3, langsamer Worker</translation>
    </message>
    <message>
        <source>Tags, separated by commas</source>
        <translation>Schlagwörter, durch Kommas getrennt</translation>
    </message>
    <message>
        <source>Note</source>
        <translation>Notiz</translation>
    </message>
    <message>
        <source>N&amp;ame</source>
        <translation>N&amp;ame</translation>
    </message>
    <message>
        <source>&amp;Tags</source>
        <translation>&amp;Schlagwörter</translation>
    </message>
    <message>
        <source>N&amp;ote</source>
        <translation>N&amp;otiz</translation>
    </message>
    <message>
        <source>Run name</source>
        <translation>Name des Laufs</translation>
    </message>
</context>
<context>
    <name>ringside::MoreSettings</name>
    <message>
        <source>No matching settings.</source>
        <translation>Keine passende Einstellung.</translation>
    </message>
</context>
<context>
    <name>ringside::NumberBox</name>
    <message>
        <source>Enter a value such as %1.</source>
        <translation>Geben Sie einen Wert wie %1 ein.</translation>
    </message>
    <message>
        <source>Enter a whole number.</source>
        <translation>Geben Sie eine ganze Zahl ein.</translation>
    </message>
</context>
<context>
    <name>ringside::OrderMenus</name>
    <message>
        <source>Click a node or a link first</source>
        <translation>Zuerst einen Knoten oder Link anklicken</translation>
    </message>
    <message>
        <source>S&amp;election</source>
        <translation>&amp;Auswahl</translation>
    </message>
    <message>
        <source>&amp;Node</source>
        <translation>&amp;Knoten</translation>
    </message>
    <message>
        <source>To try a PyTorch script on another cluster, use Compare.</source>
        <translation>Um ein PyTorch-Skript auf einem anderen Cluster zu erproben, verwenden Sie „Vergleich“.</translation>
    </message>
    <message>
        <source>Not applied: %1.</source>
        <translation>Nicht übernommen: %1.</translation>
    </message>
    <message>
        <source>the run has ended</source>
        <translation>der Lauf ist beendet</translation>
    </message>
    <message>
        <source>the run is stopping</source>
        <translation>der Lauf wird gestoppt</translation>
    </message>
    <message>
        <source>correct the settings first</source>
        <translation>korrigieren Sie zuerst die Einstellungen</translation>
    </message>
    <message>
        <source>press Run to allow the Python code first</source>
        <translation>drücken Sie zuerst „Start“, um den Python-Code zu erlauben</translation>
    </message>
    <message>
        <source>The command takes effect when the run resumes.</source>
        <translation>Der Befehl wirkt, sobald der Lauf fortgesetzt wird.</translation>
    </message>
</context>
<context>
    <name>ringside::OverrideForm</name>
    <message>
        <source>Title</source>
        <translation>Titel</translation>
    </message>
    <message>
        <source>Minimum</source>
        <translation>Minimum</translation>
    </message>
    <message>
        <source>Maximum</source>
        <translation>Maximum</translation>
    </message>
    <message>
        <source>Scale</source>
        <translation>Skala</translation>
    </message>
    <message>
        <source>X axis</source>
        <translation>x-Achse</translation>
    </message>
    <message>
        <source>Y axis</source>
        <translation>y-Achse</translation>
    </message>
    <message>
        <source>Automatic</source>
        <translation>Automatisch</translation>
    </message>
    <message>
        <source>Linear</source>
        <translation>Linear</translation>
    </message>
    <message>
        <source>Logarithmic</source>
        <translation>Logarithmisch</translation>
    </message>
    <message>
        <source>automatic</source>
        <translation>automatisch</translation>
    </message>
    <message>
        <source>A number in the unit of the axis, or with its own unit, as in 500 ms</source>
        <translation>Eine Zahl in der Einheit der Achse oder mit eigener Einheit, etwa 500 ms</translation>
    </message>
</context>
<context>
    <name>ringside::PageExportForm</name>
    <message>
        <source>Default: architecture name</source>
        <translation>Standard: Name der Architektur</translation>
    </message>
    <message>
        <source>Introduction shown above the player</source>
        <translation>Einleitung über dem Player</translation>
    </message>
    <message>
        <source>&amp;Title</source>
        <translation>&amp;Titel</translation>
    </message>
    <message>
        <source>&amp;Note</source>
        <translation>&amp;Notiz</translation>
    </message>
    <message>
        <source>Compare &amp;with</source>
        <translation>&amp;Vergleich</translation>
    </message>
    <message>
        <source>Creates one HTML file that plays the run in any browser. For iPhones, put the file on a website: the Files app cannot play it.</source>
        <translation>Erzeugt eine eigenständige Datei, die den Lauf in jedem Browser abspielt. Auf dem iPhone über eine Webseite öffnen, nicht über „Dateien“.</translation>
    </message>
    <message>
        <source>&amp;Choose...</source>
        <translation>&amp;Wählen...</translation>
    </message>
    <message>
        <source>Optional second run, played in sync</source>
        <translation>Zweiter Lauf, synchron abgespielt</translation>
    </message>
    <message>
        <source>Choose a run</source>
        <translation>Einen Lauf wählen</translation>
    </message>
    <message>
        <source>Run files (*.ringside)</source>
        <translation>Laufdateien (*.ringside)</translation>
    </message>
    <message>
        <source>Book&amp;marks (shown as links on the page)</source>
        <translation>&amp;Lesezeichen (als Links auf der Seite)</translation>
    </message>
    <message>
        <source>&amp;Add current position</source>
        <translation>Aktuelle Position &amp;hinzufügen</translation>
    </message>
    <message>
        <source>&amp;Remove</source>
        <translation>&amp;Entfernen</translation>
    </message>
    <message>
        <source>Save web page</source>
        <translation>Webseite speichern</translation>
    </message>
    <message>
        <source>Web pages (*.html)</source>
        <translation>Webseiten (*.html)</translation>
    </message>
</context>
<context>
    <name>ringside::PairBar</name>
    <message>
        <source>Open on the Run tab</source>
        <translation>Im Tab „Lauf“ öffnen</translation>
    </message>
    <message>
        <source>Runs this comparison, and shows its effect on accuracy or memory.</source>
        <translation>Führt diesen Vergleich aus und zeigt seine Wirkung auf Genauigkeit oder Speicher.</translation>
    </message>
    <message>
        <source>Simulating …</source>
        <translation>Simulation läuft …</translation>
    </message>
</context>
<context>
    <name>ringside::PlaybackBar</name>
    <message>
        <source>Live</source>
        <translation>Live</translation>
    </message>
    <message>
        <source>by mini-batch</source>
        <translation>pro Batch</translation>
    </message>
    <message>
        <source>by epoch</source>
        <translation>pro Epoche</translation>
    </message>
    <message>
        <source>Current position</source>
        <translation>Aktuelle Position</translation>
    </message>
    <message>
        <source>by step</source>
        <translation>pro Schritt</translation>
    </message>
    <message>
        <source>Replay speed</source>
        <translation>Tempo der Zeitlupe</translation>
    </message>
    <message>
        <source>Sets the replay speed, from 0.01 to 100 times the default (keys 1 to 4). Training is not affected.</source>
        <translation>Tempo der Zeitlupe, vom 0,01- bis zum 100-Fachen des Standards (Tasten 1 bis 4). Ohne Einfluss auf den Lauf.</translation>
    </message>
    <message>
        <source>Step back (Left)</source>
        <translation>Zurück (Pfeil links)</translation>
    </message>
    <message>
        <source>Step forward (Right)</source>
        <translation>Vor (Pfeil rechts)</translation>
    </message>
    <message>
        <source>Jump to the latest step and follow the run (L)</source>
        <translation>Zum neuesten Schritt springen und dem Lauf folgen (L)</translation>
    </message>
    <message>
        <source>Repeat the current step</source>
        <translation>Aktuellen Schritt wiederholen</translation>
    </message>
    <message>
        <source>Show data rates instead of messages</source>
        <translation>Datenraten statt Nachrichten zeigen</translation>
    </message>
    <message>
        <source>Back and forward buttons move</source>
        <translation>Vor und Zurück springen</translation>
    </message>
    <message>
        <source>latest steps</source>
        <translation>letzte Schritte</translation>
    </message>
    <message>
        <source>by hop</source>
        <translation>pro Hop</translation>
    </message>
    <message>
        <source>%1 (1 s shows %2)</source>
        <translation>%1 (1 s zeigt %2)</translation>
    </message>
    <message>
        <source>Pause (Space)</source>
        <translation>Pause (Leertaste)</translation>
    </message>
    <message>
        <source>Resume (Space)</source>
        <translation>Fortsetzen (Leertaste)</translation>
    </message>
</context>
<context>
    <name>ringside::PlaybackKeys</name>
    <message>
        <source>Space</source>
        <translation>Leertaste</translation>
    </message>
    <message>
        <source>Alt+%1</source>
        <translation>Alt+%1</translation>
    </message>
    <message>
        <source>Shift+%1</source>
        <translation>Umschalt+%1</translation>
    </message>
    <message>
        <source>Ctrl+%1</source>
        <translation>Strg+%1</translation>
    </message>
    <message>
        <source>Home End</source>
        <translation>Pos1 Ende</translation>
    </message>
    <message>
        <source>Previous or next mini-batch</source>
        <translation>Voriger oder nächster Mini-Batch</translation>
    </message>
    <message>
        <source>Previous or next step</source>
        <translation>Voriger oder nächster Schritt</translation>
    </message>
    <message>
        <source>Previous or next epoch</source>
        <translation>Vorige oder nächste Epoche</translation>
    </message>
    <message>
        <source>Go to the start or end of the run</source>
        <translation>Zum Anfang oder Ende des Laufs</translation>
    </message>
    <message>
        <source>Stay on the current step</source>
        <translation>Beim aktuellen Schritt bleiben</translation>
    </message>
    <message>
        <source>Replay every step from here</source>
        <translation>Ab hier jeden Schritt abspielen</translation>
    </message>
    <message>
        <source>Follow the latest step</source>
        <translation>Dem neuesten Schritt folgen</translation>
    </message>
    <message>
        <source>Replay speed</source>
        <translation>Tempo der Zeitlupe</translation>
    </message>
    <message>
        <source>Previous or next hop</source>
        <translation>Voriger oder nächster Hop</translation>
    </message>
    <message>
        <source>PgUp PgDown</source>
        <translation>Bild↑ Bild↓</translation>
    </message>
    <message>
        <source>The same with an animation</source>
        <translation>Dasselbe mit Animation</translation>
    </message>
    <message>
        <source>Pause or resume</source>
        <translation>Pausieren oder fortsetzen</translation>
    </message>
</context>
<context>
    <name>ringside::PredictionBox</name>
    <message>
        <source>compute</source>
        <translation>Rechnen</translation>
    </message>
    <message>
        <source>network</source>
        <translation>Netz</translation>
    </message>
    <message>
        <source>Measured on one computer</source>
        <translation>Gemessen auf einem Rechner</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>Warten</translation>
    </message>
    <message>
        <source>Approximate; simulating …</source>
        <translation>Genähert; simuliere …</translation>
    </message>
    <message>
        <source>per epoch</source>
        <translation>pro Epoche</translation>
    </message>
    <message>
        <source>The global batch exceeds the data set.</source>
        <translation>Der globale Batch übersteigt den Datensatz.</translation>
    </message>
    <message>
        <source>Measured on several machines</source>
        <translation>Gemessen auf mehreren Rechnern</translation>
    </message>
    <message>
        <source>The prediction ignores slowdowns from other programs and shared links.</source>
        <translation>Die Vorhersage ignoriert Verzögerungen durch andere Programme und geteilte Links.</translation>
    </message>
    <message>
        <source>Equation from arXiv 1909.02061: %1</source>
        <translation>Gleichung aus arXiv 1909.02061: %1</translation>
    </message>
    <message>
        <source>Differs from the prediction by %1.</source>
        <translation>Weicht um %1 von der Vorhersage ab.</translation>
    </message>
    <message>
        <source>per arXiv 1909.02061</source>
        <translation>laut arXiv 1909.02061</translation>
    </message>
    <message>
        <source>adapted arXiv formula</source>
        <translation>arXiv-Formel, angepasst</translation>
    </message>
</context>
<context>
    <name>ringside::Presentation</name>
    <message>
        <source>Prese&amp;nt</source>
        <translation>&amp;Präsentieren</translation>
    </message>
    <message>
        <source>Audience screen</source>
        <translation>Publikumsansicht</translation>
    </message>
    <message>
        <source>Menu</source>
        <translation>Menü</translation>
    </message>
    <message>
        <source>All settings</source>
        <translation>Alle Einstellungen</translation>
    </message>
    <message>
        <source>Reset</source>
        <translation>Zurücksetzen</translation>
    </message>
    <message>
        <source>Back row</source>
        <translation>Letzte Reihe</translation>
    </message>
    <message>
        <source>%1 × screen height</source>
        <translation>%1 × Bildhöhe</translation>
    </message>
</context>
<context>
    <name>ringside::PresenterRemote</name>
    <message>
        <source>Blank screen</source>
        <translation>Schwarzer Bildschirm</translation>
    </message>
</context>
<context>
    <name>ringside::PriceChart</name>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
</context>
<context>
    <name>ringside::PriceModel</name>
    <message>
        <source>Cannot compare what they learn: %1</source>
        <translation>Das Gelernte lässt sich nicht vergleichen: %1</translation>
    </message>
    <message>
        <source>Compare what they learn (about %1 of processor time)</source>
        <translation>Das Gelernte vergleichen (etwa %1 Prozessorzeit)</translation>
    </message>
    <message>
        <source>Compare what they learn</source>
        <translation>Das Gelernte vergleichen</translation>
    </message>
</context>
<context>
    <name>ringside::PythonRuns</name>
    <message>
        <source>Close the Python file</source>
        <translation>Python-Datei schließen</translation>
    </message>
    <message>
        <source>The previous settings do not fit this code, so the example &quot;%1&quot; was loaded.</source>
        <translation>Die bisherigen Einstellungen passen nicht zu diesem Code; daher wurde das Beispiel „%1“ geladen.</translation>
    </message>
    <message>
        <source>Load the Python file</source>
        <translation>Python-Datei laden</translation>
    </message>
</context>
<context>
    <name>ringside::QuantitySlider</name>
    <message>
        <source>Click to type a value</source>
        <translation>Zum Eintippen eines Werts klicken</translation>
    </message>
    <message>
        <source>%1, exact value</source>
        <translation>%1, genauer Wert</translation>
    </message>
    <message>
        <source>Not changed. Enter a value from %1 to %2.</source>
        <translation>Nicht geändert. Geben Sie einen Wert von %1 bis %2 ein.</translation>
    </message>
</context>
<context>
    <name>ringside::RaceClock</name>
    <message>
        <source>Cluster time</source>
        <translation>Clusterzeit</translation>
    </message>
    <message>
        <source>Replay speed</source>
        <translation>Tempo der Zeitlupe</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 von %2</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>Pause</translation>
    </message>
    <message>
        <source>Play</source>
        <translation>Abspielen</translation>
    </message>
    <message>
        <source>%1 (Space)</source>
        <translation>%1 (Leertaste)</translation>
    </message>
</context>
<context>
    <name>ringside::RecordTail</name>
    <message>
        <source>This is a pipe or a device; only a regular file can be opened.</source>
        <translation>Das ist eine Pipe oder ein Gerät; nur gewöhnliche Dateien lassen sich öffnen.</translation>
    </message>
    <message>
        <source>This is a folder. Select a run file or a scenario file.</source>
        <translation>Dies ist ein Ordner. Wählen Sie eine Lauf- oder Szenariodatei.</translation>
    </message>
    <message>
        <source>This scenario is invalid.</source>
        <translation>Dieses Szenario ist ungültig.</translation>
    </message>
    <message>
        <source>The run file does not contain this step.</source>
        <translation>Die Laufdatei enthält diesen Schritt nicht.</translation>
    </message>
</context>
<context>
    <name>ringside::Recordings</name>
    <message>
        <source>%1 failed: %2</source>
        <translation>%1 ist fehlgeschlagen: %2</translation>
    </message>
    <message>
        <source>%1: %2 s on this machine</source>
        <translation>%1: %2 s auf diesem Rechner</translation>
    </message>
    <message>
        <source>; too long to run live, so the recording will be shown</source>
        <translation>; zu lang für einen Live-Lauf, daher wird die Aufzeichnung gezeigt</translation>
    </message>
</context>
<context>
    <name>ringside::RemedyRow</name>
    <message>
        <source>Failed: %1</source>
        <translation>Fehlgeschlagen: %1</translation>
    </message>
    <message>
        <source>running, epoch %1 of %2</source>
        <translation>läuft, Epoche %1 von %2</translation>
    </message>
    <message>
        <source>Try it</source>
        <translation>Testen</translation>
    </message>
    <message>
        <source>Try with real processes: %1</source>
        <translation>Mit echten Prozessen ausprobieren: %1</translation>
    </message>
    <message>
        <source>Open the run: %1</source>
        <translation>Den Lauf öffnen: %1</translation>
    </message>
    <message numerus="yes">
        <source>%1, %n run(s)</source>
        <translation>
            <numerusform>%1, %n Lauf</numerusform>
            <numerusform>%1, %n Läufe</numerusform>
        </translation>
    </message>
    <message>
        <source>Open</source>
        <translation>Öffnen</translation>
    </message>
    <message>
        <source>queued</source>
        <translation>eingereiht</translation>
    </message>
    <message>
        <source>Run progress</source>
        <translation>Fortschritt des Laufs</translation>
    </message>
    <message>
        <source>Applies this change in a short training run with real processes. Takes a few seconds.</source>
        <translation>Trainiert mit dieser Änderung, mit echten Prozessen; dauert einige Sekunden</translation>
    </message>
    <message>
        <source>Shows the run in the Run tab</source>
        <translation>Zeigt den Lauf im Tab „Lauf“</translation>
    </message>
    <message>
        <source>Simulate and animate: %1</source>
        <translation>Simulieren und animieren: %1</translation>
    </message>
    <message>
        <source>Compare with the scenario: %1</source>
        <translation>Mit dem Szenario vergleichen: %1</translation>
    </message>
    <message>
        <source>no overlap; your scenario would take %1 without it</source>
        <translation>ohne Überlappung; Ihr Szenario bräuchte ohne sie %1</translation>
    </message>
    <message>
        <source>%1; changes the training</source>
        <translation>%1; ändert das Training</translation>
    </message>
    <message>
        <source>%1 less time</source>
        <translation>%1 weniger Zeit</translation>
    </message>
</context>
<context>
    <name>ringside::ReplayView</name>
    <message>
        <source>Chart %1</source>
        <translation>Diagramm %1</translation>
    </message>
    <message>
        <source>Appears after the start.</source>
        <translation>Erscheint nach dem Start.</translation>
    </message>
    <message>
        <source>%1 against epochs</source>
        <translation>%1 über Epochen</translation>
    </message>
</context>
<context>
    <name>ringside::ResidualsWindow</name>
    <message numerus="yes">
        <source>%n worker(s)</source>
        <translation>
            <numerusform>%n Worker</numerusform>
            <numerusform>%n Worker</numerusform>
        </translation>
    </message>
    <message>
        <source>Calibrate this host</source>
        <translation>Diesen Rechner kalibrieren</translation>
    </message>
    <message>
        <source>Explanation</source>
        <translation>Erklärung</translation>
    </message>
    <message>
        <source>Reading the run …</source>
        <translation>Der Lauf wird gelesen …</translation>
    </message>
    <message>
        <source>stated in the scenario</source>
        <translation>im Szenario angegeben</translation>
    </message>
    <message>
        <source>No comparison</source>
        <translation>Kein Vergleich</translation>
    </message>
    <message>
        <source>Calibrating …</source>
        <translation>Kalibriert …</translation>
    </message>
    <message>
        <source>What would help most?</source>
        <translation>Was hilft am meisten?</translation>
    </message>
    <message>
        <source>measured on the machines before the run</source>
        <translation>vor dem Lauf auf den Rechnern gemessen</translation>
    </message>
    <message>
        <source>Run the scenario</source>
        <translation>Szenario starten</translation>
    </message>
    <message>
        <source>Measures the compute time per batch and the message transfer time on this machine. Takes a few seconds.</source>
        <translation>Misst die Rechenzeit pro Batch und die Übertragungszeit von Nachrichten auf diesem Rechner. Dauert wenige Sekunden.</translation>
    </message>
    <message>
        <source>Predicted vs. measured</source>
        <translation>Vorhersage und Messung</translation>
    </message>
    <message>
        <source>Calibrate prediction</source>
        <translation>Vorhersage kalibrieren</translation>
    </message>
    <message>
        <source>There is no run yet. Start one to compare its epoch time with the prediction.</source>
        <translation>Es gibt noch keinen Lauf. Starten Sie einen, um ihn mit dem Leistungsmodell zu vergleichen.</translation>
    </message>
    <message>
        <source>R&amp;un</source>
        <translation>La&amp;uf</translation>
    </message>
    <message>
        <source>Cal&amp;ibration</source>
        <translation>Kal&amp;ibrierung</translation>
    </message>
    <message>
        <source>calibration before the run</source>
        <translation>Kalibrierung vor dem Lauf</translation>
    </message>
</context>
<context>
    <name>ringside::RunBar</name>
    <message>
        <source>Run</source>
        <translation>Start</translation>
    </message>
    <message>
        <source>Stop the run (Shift+F5)</source>
        <translation>Lauf stoppen (Umschalt+F5)</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>Stopp</translation>
    </message>
    <message>
        <source>Progress of the run</source>
        <translation>Fortschritt des Laufs</translation>
    </message>
    <message>
        <source>starting the processes</source>
        <translation>Prozesse starten</translation>
    </message>
    <message>
        <source>epoch %1 of %2</source>
        <translation>Epoche %1 von %2</translation>
    </message>
    <message>
        <source>stopping</source>
        <translation>wird gestoppt</translation>
    </message>
    <message>
        <source>paused</source>
        <translation>angehalten</translation>
    </message>
    <message>
        <source>Run this scenario (F5)</source>
        <translation>Dieses Szenario starten (F5)</translation>
    </message>
    <message>
        <source>Finish the run at full speed (F7)</source>
        <translation>Lauf mit vollem Tempo abschließen (F7)</translation>
    </message>
    <message>
        <source>no step was completed</source>
        <translation>kein Schritt beendet</translation>
    </message>
    <message>
        <source>Finish</source>
        <translation>Zu Ende</translation>
    </message>
    <message>
        <source>finished in %1</source>
        <translation>fertig nach %1</translation>
    </message>
    <message>
        <source>ended after %1</source>
        <translation>beendet nach %1</translation>
    </message>
    <message>
        <source>unfinished at %1</source>
        <translation>unfertig bei %1</translation>
    </message>
    <message>
        <source>simulating</source>
        <translation>Simulation läuft</translation>
    </message>
    <message>
        <source>%1 per step</source>
        <translation>%1 pro Schritt</translation>
    </message>
    <message>
        <source>%1 min left</source>
        <translation>noch %1 min</translation>
    </message>
    <message>
        <source>%1 s left</source>
        <translation>noch %1 s</translation>
    </message>
    <message>
        <source>built-in algorithm</source>
        <translation>eingebauter Algorithmus</translation>
    </message>
    <message>
        <source>simulated as if it fitted</source>
        <translation>simuliert, als ob es passte</translation>
    </message>
</context>
<context>
    <name>ringside::RunControls</name>
    <message>
        <source>&amp;Run</source>
        <translation>&amp;Lauf</translation>
    </message>
    <message>
        <source>&amp;Stop</source>
        <translation>S&amp;toppen</translation>
    </message>
    <message>
        <source>F&amp;inish at full speed</source>
        <translation>Jetzt &amp;zu Ende führen</translation>
    </message>
    <message>
        <source>Tr&amp;aining pace</source>
        <translation>Trainingste&amp;mpo</translation>
    </message>
    <message>
        <source>Train in &amp;real time</source>
        <translation>In &amp;Echtzeit trainieren</translation>
    </message>
    <message>
        <source>Train &amp;10 times as fast</source>
        <translation>&amp;10-mal so schnell trainieren</translation>
    </message>
    <message>
        <source>Train at &amp;full speed</source>
        <translation>Mit &amp;vollem Tempo trainieren</translation>
    </message>
    <message>
        <source>&amp;Pause</source>
        <translation>&amp;Pausieren</translation>
    </message>
    <message>
        <source>Only the picture is paused: a measured run cannot wait.</source>
        <translation>Nur das Bild ist pausiert: Ein gemessener Lauf kann nicht warten.</translation>
    </message>
    <message>
        <source>Res&amp;ume</source>
        <translation>F&amp;ortsetzen</translation>
    </message>
</context>
<context>
    <name>ringside::RunExplanation</name>
    <message>
        <source>Why the run deviates from its prediction</source>
        <translation>Warum der Lauf von der Vorhersage abweicht</translation>
    </message>
    <message>
        <source>Explain a run</source>
        <translation>Einen Lauf erklären</translation>
    </message>
</context>
<context>
    <name>ringside::RunNavigator</name>
    <message>
        <source>Cannot replay this step. %1</source>
        <translation>Dieser Schritt lässt sich nicht abspielen. %1</translation>
    </message>
</context>
<context>
    <name>ringside::RunPage</name>
    <message>
        <source>&amp;Panels</source>
        <translation>&amp;Bereiche</translation>
    </message>
    <message>
        <source>Timeline</source>
        <translation>Zeitleiste</translation>
    </message>
    <message>
        <source>Charts</source>
        <translation>Diagramme</translation>
    </message>
    <message>
        <source>&amp;Reset layout</source>
        <translation>&amp;Zurücksetzen</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>Details</translation>
    </message>
    <message>
        <source>Show the timeline and the playback bar (F9)</source>
        <translation>Zeitleiste und Wiedergabeleiste anzeigen (F9)</translation>
    </message>
    <message>
        <source>Workers</source>
        <translation>Worker</translation>
    </message>
</context>
<context>
    <name>ringside::RunPanels</name>
    <message>
        <source>Previous message</source>
        <translation>Vorige Nachricht</translation>
    </message>
    <message>
        <source>Next message</source>
        <translation>Nächste Nachricht</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>Anhalten</translation>
    </message>
    <message>
        <source>Play</source>
        <translation>Abspielen</translation>
    </message>
    <message>
        <source>step %L1 of %L2</source>
        <translation>Schritt %L1 von %L2</translation>
    </message>
    <message>
        <source>Reading the runs …</source>
        <translation>Die Läufe werden gelesen …</translation>
    </message>
</context>
<context>
    <name>ringside::RunProcess</name>
    <message>
        <source>The run did not stop in time and was killed.</source>
        <translation>Der Lauf hielt nicht rechtzeitig an und wurde beendet.</translation>
    </message>
</context>
<context>
    <name>ringside::RunQueue</name>
    <message>
        <source>stopped</source>
        <translation>gestoppt</translation>
    </message>
</context>
<context>
    <name>ringside::RunScrubber</name>
    <message>
        <source>Position in the run</source>
        <translation>Position im Lauf</translation>
    </message>
    <message>
        <source>epoch %1</source>
        <translation>Epoche %1</translation>
    </message>
    <message>
        <source>%1
at %2</source>
        <translation>%1
bei %2</translation>
    </message>
    <message>
        <source>warning</source>
        <translation>Warnung</translation>
    </message>
    <message numerus="yes">
        <source>◆ %n fault(s) and changed setting(s)</source>
        <translation>
            <numerusform>◆ %n Störung oder geänderte Einstellung</numerusform>
            <numerusform>◆ %n Störungen und geänderte Einstellungen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>▲ %n warning(s)</source>
        <translation>
            <numerusform>▲ %n Warnung</numerusform>
            <numerusform>▲ %n Warnungen</numerusform>
        </translation>
    </message>
    <message>
        <source>%1: start %2, duration %3</source>
        <translation>%1: ab %2, Dauer %3</translation>
    </message>
    <message>
        <source>Shows the position in the whole run. Click or drag to seek.</source>
        <translation>Zeigt die Position im ganzen Lauf. Zum Springen klicken oder ziehen.</translation>
    </message>
    <message>
        <source>%1, unfinished</source>
        <translation>%1, unvollständig</translation>
    </message>
    <message>
        <source>%1 of %L2</source>
        <translation>%1 von %L2</translation>
    </message>
</context>
<context>
    <name>ringside::RunWatch</name>
    <message>
        <source>The process that coordinates the run has not responded for %1 s.</source>
        <translation>Der Koordinator antwortet seit %1 s nicht.</translation>
    </message>
</context>
<context>
    <name>ringside::SavedResults</name>
    <message>
        <source>Clear Tried</source>
        <translation>Versuche leeren</translation>
    </message>
    <message>
        <source>Cannot read the saved list Tried: %1. The file is kept as %2.</source>
        <translation>Die gespeicherte Liste „Versuche“ ist nicht lesbar: %1. Die Datei bleibt als %2 erhalten.</translation>
    </message>
    <message>
        <source>The list Tried was not saved: %1</source>
        <translation>Die Liste „Versuche“ wurde nicht gespeichert: %1</translation>
    </message>
    <message>
        <source>Tried starts again. The runs stay in the library.</source>
        <translation>Die Liste beginnt neu. Die Läufe bleiben in der Bibliothek.</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>Rückgängig</translation>
    </message>
    <message>
        <source>it is incomplete or damaged</source>
        <translation>sie ist unvollständig oder beschädigt</translation>
    </message>
</context>
<context>
    <name>ringside::ScalingChart</name>
    <message>
        <source>Computing …</source>
        <translation>Berechnung läuft …</translation>
    </message>
</context>
<context>
    <name>ringside::ScalingRuns</name>
    <message>
        <source>The scenario is not valid with any of these worker counts.</source>
        <translation>Das Szenario ist mit keiner dieser Worker-Zahlen gültig.</translation>
    </message>
    <message>
        <source>The run with %1 failed: %2</source>
        <translation>Der Lauf (%1) ist fehlgeschlagen: %2</translation>
    </message>
    <message numerus="yes">
        <source>%n run(s) finished.</source>
        <translation>
            <numerusform>%n Lauf abgeschlossen.</numerusform>
            <numerusform>%n Läufe abgeschlossen.</numerusform>
        </translation>
    </message>
    <message>
        <source>Save 85 mm PDF …</source>
        <translation>85-mm-PDF speichern …</translation>
    </message>
    <message>
        <source>Export …</source>
        <translation>Exportieren …</translation>
    </message>
    <message>
        <source>Run %1 of %2: %3, %4</source>
        <translation>Lauf %1 von %2: %3, %4</translation>
    </message>
    <message>
        <source>Run &amp;1 to %1 workers</source>
        <translation>&amp;1 bis %1 Worker starten</translation>
    </message>
    <message>
        <source>Stop (%1 of %2 done)</source>
        <translation>Stopp (%1 von %2)</translation>
    </message>
    <message>
        <source>Save figure</source>
        <translation>Abbildung speichern</translation>
    </message>
    <message>
        <source>Saved %1.</source>
        <translation>%1 gespeichert.</translation>
    </message>
    <message>
        <source>A timing study cannot be trained. What if shows it with up to 1,024 workers.</source>
        <translation>Eine Zeitstudie lässt sich nicht trainieren. „Was wäre, wenn“ zeigt sie mit bis zu 1.024 Workern.</translation>
    </message>
    <message>
        <source>Run up to</source>
        <translation>Läufe bis</translation>
    </message>
    <message>
        <source>Runs each curve in the chart at each worker count. A run lasts at most %1 epochs</source>
        <translation>Trainiert jede gezeigte Kurve mit jeder Worker-Anzahl für jeweils bis zu %1 Epochen</translation>
    </message>
    <message>
        <source>Runs</source>
        <translation>Läufe</translation>
    </message>
    <message>
        <source>run %1 of %2</source>
        <translation>Lauf %1 von %2</translation>
    </message>
    <message>
        <source>This test is for one computer. To measure the joined machines, choose the network “not emulated”.</source>
        <translation>Dieser Test gilt für einen einzelnen Rechner. Um die verbundenen Rechner zu messen, wählen Sie das Netz „nicht emuliert“.</translation>
    </message>
    <message>
        <source>The computer was busy: close other programs and measure again.</source>
        <translation>Der Computer war ausgelastet: Schließen Sie andere Programme und messen Sie erneut.</translation>
    </message>
    <message>
        <source>The computer was not busy otherwise.</source>
        <translation>Der Computer war sonst nicht ausgelastet.</translation>
    </message>
    <message>
        <source>The chart already has all these points.</source>
        <translation>Das Diagramm hat bereits alle diese Punkte.</translation>
    </message>
    <message>
        <source>Tests the model: times a few steps of each curve on real TCP links that are limited to the bandwidth of the setup</source>
        <translation>Prüft das Modell: misst einige Schritte jeder Kurve auf echten TCP-Verbindungen, die auf die eingestellte Bandbreite gedrosselt sind</translation>
    </message>
    <message>
        <source>Stopped early.</source>
        <translation>Vorzeitig beendet.</translation>
    </message>
    <message>
        <source>Measuring on real links, for about %1</source>
        <translation>Messung auf echten Verbindungen, etwa %1</translation>
    </message>
    <message>
        <source>Keep the computer idle.</source>
        <translation>Belasten Sie den Computer währenddessen nicht.</translation>
    </message>
    <message>
        <source>Open first-run</source>
        <translation>first-run öffnen</translation>
    </message>
    <message>
        <source>Open the example “measured”</source>
        <translation>Beispiel „measured“ öffnen</translation>
    </message>
    <message>
        <source>Command: %1</source>
        <translation>Befehl: %1</translation>
    </message>
    <message>
        <source>Times are random, so errors refer to a simulation of the same steps, not to the lines.</source>
        <translation>Die Zeiten sind zufällig, daher beziehen sich die Fehler auf eine Simulation derselben Schritte, nicht auf die Linien.</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>Stopp</translation>
    </message>
    <message>
        <source>Show recorded points of first-run</source>
        <translation>Aufgezeichnete Punkte von first-run zeigen</translation>
    </message>
    <message>
        <source>Measure</source>
        <translation>Messen</translation>
    </message>
    <message>
        <source>Copy the commands</source>
        <translation>Befehle kopieren</translation>
    </message>
    <message>
        <source>setup of a measurement</source>
        <translation>Einstellungen einer Messung</translation>
    </message>
</context>
<context>
    <name>ringside::SceneDialog</name>
    <message>
        <source>Choose...</source>
        <translation>Wählen ...</translation>
    </message>
    <message>
        <source>View</source>
        <translation>Ansicht</translation>
    </message>
    <message>
        <source>Note</source>
        <translation>Bemerkung</translation>
    </message>
    <message>
        <source>File</source>
        <translation>Datei</translation>
    </message>
    <message>
        <source>Timeline</source>
        <translation>Zeitachse</translation>
    </message>
    <message>
        <source>Contributions</source>
        <translation>Beiträge</translation>
    </message>
    <message>
        <source>Lesson file</source>
        <translation>Lektionsdatei</translation>
    </message>
    <message>
        <source>Lessons (*.md)</source>
        <translation>Lektionen (*.md)</translation>
    </message>
    <message>
        <source>Look at step %1</source>
        <translation>Sehen Sie sich Schritt %1 an</translation>
    </message>
    <message>
        <source>Bookmark this moment in a lesson</source>
        <translation>Diesen Moment in einer Lektion merken</translation>
    </message>
    <message>
        <source>One-sentence explanation</source>
        <translation>Erklärung in einem Satz</translation>
    </message>
    <message>
        <source>Link text</source>
        <translation>Linktext</translation>
    </message>
    <message>
        <source>Animation</source>
        <translation>Animation</translation>
    </message>
    <message>
        <source>Adds a link to your own lesson that opens the run at this moment. The lesson is a Markdown file that you can edit in any text editor.</source>
        <translation>Verlinkt diesen Moment des Laufs in Ihrer eigenen Lektion. Die Lektion ist eine Markdown-Datei, die Sie in jedem Texteditor bearbeiten können.</translation>
    </message>
</context>
<context>
    <name>ringside::ScreenSaverInhibitor</name>
    <message>
        <source>Presenting</source>
        <translation>Präsentation</translation>
    </message>
</context>
<context>
    <name>ringside::ScriptAdvicePage</name>
    <message>
        <source>Replaying the script …</source>
        <translation>Das Skript wird abgespielt …</translation>
    </message>
    <message>
        <source>The script has failed, so it has no step time to improve.</source>
        <translation>Das Skript ist fehlgeschlagen und hat daher keine Schrittzeit.</translation>
    </message>
</context>
<context>
    <name>ringside::ScriptDialog</name>
    <message>
        <source>Ringside will run the PyTorch script %1 and the modules that it imports, once per rank.</source>
        <translation>Ringside führt das PyTorch-Skript %1 und die Module, die es importiert, einmal pro Rang aus.</translation>
    </message>
    <message>
        <source>For a script that spawns its own ranks, choose their number or 1</source>
        <translation>Startet das Skript seine Ränge selbst, wählen Sie deren Anzahl oder 1</translation>
    </message>
    <message>
        <source>all</source>
        <translation>alle</translation>
    </message>
    <message>
        <source>End the script after this many optimizer steps</source>
        <translation>Das Skript nach so vielen Optimiererschritten beenden</translation>
    </message>
    <message>
        <source>Ranks</source>
        <translation>Ränge</translation>
    </message>
    <message>
        <source>Steps</source>
        <translation>Schritte</translation>
    </message>
    <message>
        <source>Arguments</source>
        <translation>Argumente</translation>
    </message>
</context>
<context>
    <name>ringside::ScriptOutput</name>
    <message>
        <source>The script is running. The animation starts when it ends, or when you stop it.</source>
        <translation>Das Skript läuft. Die Animation beginnt, wenn es endet oder Sie es stoppen.</translation>
    </message>
    <message>
        <source>Output of the script</source>
        <translation>Ausgabe des Skripts</translation>
    </message>
    <message>
        <source>Stop the script</source>
        <translation>Skript stoppen</translation>
    </message>
    <message>
        <source>Output of %1</source>
        <translation>Ausgabe von %1</translation>
    </message>
</context>
<context>
    <name>ringside::ScriptRuns</name>
    <message>
        <source>Run the PyTorch script</source>
        <translation>PyTorch-Skript ausführen</translation>
    </message>
</context>
<context>
    <name>ringside::Session</name>
    <message>
        <source>Another process is still recording this run.</source>
        <translation>Ein anderer Prozess zeichnet diesen Lauf noch auf.</translation>
    </message>
    <message>
        <source>This run is unfinished: Ringside was terminated during the run.</source>
        <translation>Dieser Lauf ist unvollständig: Ringside wurde während des Laufs beendet.</translation>
    </message>
    <message>
        <source>no run is in progress</source>
        <translation>kein Lauf ist aktiv</translation>
    </message>
    <message>
        <source>Cannot create the run folder %1.</source>
        <translation>Der Ordner %1 für die Läufe lässt sich nicht anlegen.</translation>
    </message>
    <message>
        <source>Stopped before training began.</source>
        <translation>Vor Trainingsbeginn gestoppt.</translation>
    </message>
</context>
<context>
    <name>ringside::SettingsDialog</name>
    <message>
        <source>Settings</source>
        <translation>Einstellungen</translation>
    </message>
    <message>
        <source>Reset to defaults</source>
        <translation>Auf Standard zurücksetzen</translation>
    </message>
    <message>
        <source>Light</source>
        <translation>Hell</translation>
    </message>
    <message>
        <source>Dark</source>
        <translation>Dunkel</translation>
    </message>
    <message>
        <source>Theme</source>
        <translation>Farbschema</translation>
    </message>
    <message>
        <source>Language</source>
        <translation>Sprache</translation>
    </message>
    <message>
        <source>Reduced motion</source>
        <translation>Weniger Bewegung</translation>
    </message>
    <message>
        <source>Colour of %1</source>
        <translation>Farbe von %1</translation>
    </message>
    <message>
        <source>Reset the colours</source>
        <translation>Farben zurücksetzen</translation>
    </message>
    <message>
        <source>Architecture colours</source>
        <translation>Farben der Architekturen</translation>
    </message>
    <message>
        <source>System default</source>
        <translation>Systemstandard</translation>
    </message>
    <message>
        <source>Restart Ringside to apply a language change.</source>
        <translation>Eine andere Sprache gilt ab dem nächsten Start.</translation>
    </message>
    <message>
        <source>Numbered frames instead of animation</source>
        <translation>Nummerierte Frames statt Animation</translation>
    </message>
    <message>
        <source>Reduced motion: numbered frames instead of animation</source>
        <translation>Weniger Bewegung: nummerierte Frames statt Animation</translation>
    </message>
    <message>
        <source>Run folder</source>
        <translation>Ordner der Läufe</translation>
    </message>
    <message>
        <source>Restart Ringside to apply a folder change.</source>
        <translation>Ein anderer Ordner gilt ab dem nächsten Start.</translation>
    </message>
    <message>
        <source>Slowest replay (cluster time per second)</source>
        <translation>Eine Sekunde Zeitlupe zeigt mindestens</translation>
    </message>
    <message>
        <source>Fastest replay (cluster time per second)</source>
        <translation>Eine Sekunde Zeitlupe zeigt höchstens</translation>
    </message>
</context>
<context>
    <name>ringside::SetupBar</name>
    <message>
        <source>Architecture</source>
        <translation>Architektur</translation>
    </message>
    <message>
        <source>Workers</source>
        <translation>Worker</translation>
    </message>
    <message>
        <source>Network</source>
        <translation>Netz</translation>
    </message>
    <message>
        <source>Stragglers</source>
        <translation>Straggler</translation>
    </message>
    <message>
        <source>More…</source>
        <translation>Mehr…</translation>
    </message>
    <message>
        <source>Show or search all scenario settings (Ctrl+F)</source>
        <translation>Alle Einstellungen des Szenarios zeigen oder durchsuchen (Strg+F)</translation>
    </message>
    <message>
        <source>too few samples</source>
        <translation>zu wenige Samples</translation>
    </message>
    <message>
        <source>not possible</source>
        <translation>nicht möglich</translation>
    </message>
    <message>
        <source>Reset</source>
        <translation>Zurücksetzen</translation>
    </message>
    <message>
        <source>Option of the architecture</source>
        <translation>Option der Architektur</translation>
    </message>
    <message>
        <source>Return to the scenario as it was loaded</source>
        <translation>Zum Szenario zurückkehren, wie es geladen wurde</translation>
    </message>
    <message>
        <source>Return to the default scenario</source>
        <translation>Zum Standardszenario zurückkehren</translation>
    </message>
    <message>
        <source>To change the number of ranks, run the script again</source>
        <translation>Um die Anzahl der Ränge zu ändern, führen Sie das Skript erneut aus</translation>
    </message>
    <message>
        <source>does not fit into GPU memory</source>
        <translation>passt nicht in den GPU-Speicher</translation>
    </message>
    <message>
        <source>All variants: %1</source>
        <translation>Alle Varianten: %1</translation>
    </message>
    <message>
        <source>no options</source>
        <translation>keine Optionen</translation>
    </message>
    <message>
        <source>Model</source>
        <translation>Modell</translation>
    </message>
    <message>
        <source>Training</source>
        <translation>Training</translation>
    </message>
    <message>
        <source>global batch %1</source>
        <translation>globaler Batch %1</translation>
    </message>
    <message>
        <source>⚠ no training: gradient size set</source>
        <translation>⚠ kein Training: Gradientengröße gesetzt</translation>
    </message>
    <message>
        <source>⚠ no training: too many workers</source>
        <translation>⚠ kein Training: zu viele Worker</translation>
    </message>
    <message>
        <source>fixed global batch %1</source>
        <translation>fester globaler Batch %1</translation>
    </message>
    <message>
        <source>⚠ global batch %1, not the fixed %2</source>
        <translation>⚠ globaler Batch %1 statt der festen %2</translation>
    </message>
</context>
<context>
    <name>ringside::SetupEdits</name>
    <message>
        <source>Cannot save your settings and the current scenario. Check whether the disk is full.</source>
        <translation>Einstellungen und Szenario können nicht gespeichert werden. Prüfen Sie, ob der Datenträger voll ist.</translation>
    </message>
    <message>
        <source>Architecture: from %1 to %2</source>
        <translation>Architektur: von %1 zu %2</translation>
    </message>
    <message>
        <source>Open a file</source>
        <translation>Datei öffnen</translation>
    </message>
    <message>
        <source>Reset</source>
        <translation>Zurücksetzen</translation>
    </message>
    <message>
        <source>Restore earlier settings</source>
        <translation>Frühere Einstellungen wiederherstellen</translation>
    </message>
    <message>
        <source>Global batch</source>
        <translation>Globaler Batch</translation>
    </message>
    <message>
        <source>Fork a run</source>
        <translation>Lauf abzweigen</translation>
    </message>
</context>
<context>
    <name>ringside::SetupPanel</name>
    <message>
        <source>Fewer settings</source>
        <translation>Weniger Einstellungen</translation>
    </message>
    <message>
        <source>All settings (%1)</source>
        <translation>Alle Einstellungen (%1)</translation>
    </message>
    <message>
        <source>%1 samples</source>
        <translation>%1 Samples</translation>
    </message>
    <message>
        <source>%1 parameters, %2 per gradient</source>
        <translation>%1 Parameter, Gradient %2</translation>
    </message>
    <message>
        <source>Scenario settings</source>
        <translation>Szenario-Einstellungen</translation>
    </message>
    <message>
        <source>Find a setting</source>
        <translation>Einstellung suchen</translation>
    </message>
    <message>
        <source>%1 per gradient. Run simulates the timing and trains nothing.</source>
        <translation>%1 pro Gradient. „Start“ simuliert die Zeiten, ohne zu trainieren.</translation>
    </message>
    <message>
        <source>%1 parameters; %2</source>
        <translation>%1 Parameter; %2</translation>
    </message>
</context>
<context>
    <name>ringside::SourcePanel</name>
    <message>
        <source>Show where it stopped</source>
        <translation>Abbruchstelle zeigen</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
    <message>
        <source>Remove the Python code and use the built-in algorithm</source>
        <translation>Den Python-Code entfernen und den eingebauten Algorithmus verwenden</translation>
    </message>
    <message>
        <source>Runs again when you save it</source>
        <translation>Läuft nach dem Speichern erneut</translation>
    </message>
    <message>
        <source>Stored in the scenario</source>
        <translation>Im Szenario gespeichert</translation>
    </message>
    <message>
        <source>Output</source>
        <translation>Ausgabe</translation>
    </message>
    <message>
        <source>Run again …</source>
        <translation>Erneut …</translation>
    </message>
    <message>
        <source>Run the script&apos;s file again, for example with another number of ranks</source>
        <translation>Die Datei des Skripts erneut ausführen, etwa mit einer anderen Anzahl von Rängen</translation>
    </message>
</context>
<context>
    <name>ringside::SourceView</name>
    <message>
        <source>Python source</source>
        <translation>Python-Quelltext</translation>
    </message>
    <message>
        <source>%1 on line %2</source>
        <translation>%1 in Zeile %2</translation>
    </message>
</context>
<context>
    <name>ringside::SpeedPanel</name>
    <message>
        <source>A run time estimate appears once a machine has joined.</source>
        <translation>Die Laufzeit wird geschätzt, sobald ein Rechner verbunden ist.</translation>
    </message>
    <message>
        <source>Estimating the run time …</source>
        <translation>Laufzeit wird geschätzt …</translation>
    </message>
    <message>
        <source>Cannot estimate the run time: %1</source>
        <translation>Die Laufzeit lässt sich nicht schätzen: %1</translation>
    </message>
    <message>
        <source>run time on this computer alone</source>
        <translation>Laufzeit nur auf diesem Rechner</translation>
    </message>
    <message numerus="yes">
        <source>run time on %n machine(s)</source>
        <translation>
            <numerusform>Laufzeit auf %n Rechner</numerusform>
            <numerusform>Laufzeit auf %n Rechnern</numerusform>
        </translation>
    </message>
    <message>
        <source>Faster than this computer alone: each gradient takes %1, and the machines compute in parallel.</source>
        <translation>Schneller als dieser Rechner allein: Jeder Gradient dauert %1, und die Rechner arbeiten parallel.</translation>
    </message>
    <message>
        <source>At the selected pace (%1×), the run takes at least %2. At full speed it would take %3 on the joined machines or %4 on this computer alone.</source>
        <translation>Bei Tempo %1× dauert der Lauf mindestens %2. Bei vollem Tempo wären es %3 verteilt oder %4 auf diesem Rechner.</translation>
    </message>
    <message>
        <source>The estimate assumes the run speed (pace) selected in the toolbar.</source>
        <translation>Die Schätzung gilt für das in der Werkzeugleiste gewählte Tempo.</translation>
    </message>
    <message>
        <source>Slower than this computer alone: the machines synchronize many times per step. Extra machines help only if gradients are slow to compute. In this scenario, a gradient takes %1.</source>
        <translation>Langsamer als dieser Rechner allein: Die Rechner synchronisieren sich mehrmals pro Schritt. Das lohnt nur bei langer Rechenzeit pro Gradient (hier: %1).</translation>
    </message>
    <message>
        <source>Emulation is off, so the run time depends on the real machines and network. The links are measured before the first run.</source>
        <translation>Ohne Emulation hängt die Laufzeit von den echten Rechnern und dem Netzwerk ab. Die Links werden vor dem ersten Lauf gemessen.</translation>
    </message>
</context>
<context>
    <name>ringside::StageView</name>
    <message>
        <source>Starting</source>
        <translation>Anlauf</translation>
    </message>
    <message>
        <source>Press Run</source>
        <translation>Start drücken</translation>
    </message>
    <message>
        <source>Not ready yet</source>
        <translation>Noch nicht bereit</translation>
    </message>
    <message>
        <source>Animation</source>
        <translation>Animation</translation>
    </message>
    <message>
        <source>The processes are starting and connecting.</source>
        <translation>Die Prozesse starten und verbinden sich miteinander.</translation>
    </message>
    <message>
        <source>The workers communicate as your Python code says.</source>
        <translation>Die Worker kommunizieren so, wie Ihr Python-Code es vorgibt.</translation>
    </message>
    <message>
        <source>The recorded calls of the script are simulated on this cluster.</source>
        <translation>Die aufgezeichneten Aufrufe des Skripts werden auf diesem Cluster simuliert.</translation>
    </message>
    <message>
        <source>data rates</source>
        <translation>Datenraten</translation>
    </message>
    <message>
        <source>The first step is being simulated.</source>
        <translation>Der erste Schritt wird simuliert.</translation>
    </message>
    <message>
        <source>Each worker&apos;s compressed gradient passes once around the ring, and every worker sums them all.</source>
        <translation>Der komprimierte Gradient jedes Workers läuft einmal um den Ring, und jeder Worker summiert alle.</translation>
    </message>
</context>
<context>
    <name>ringside::StatusStrip</name>
    <message>
        <source>idle</source>
        <translation>kein Lauf</translation>
    </message>
    <message>
        <source>busy</source>
        <translation>beschäftigt</translation>
    </message>
    <message numerus="yes">
        <source>on %n machine(s)</source>
        <translation>
            <numerusform>auf %n Rechner</numerusform>
            <numerusform>auf %n Rechnern</numerusform>
        </translation>
    </message>
    <message>
        <source>fork of %1 from step %2</source>
        <translation>Fork von %1 ab Schritt %2</translation>
    </message>
    <message>
        <source>Explain</source>
        <translation>Erklären</translation>
    </message>
    <message>
        <source>Shows why this run deviates from its prediction</source>
        <translation>Zeigt, warum dieser Lauf von der Vorhersage abweicht</translation>
    </message>
    <message>
        <source>accuracy %1 % after epoch %2</source>
        <translation>Genauigkeit %1 % nach Epoche %2</translation>
    </message>
    <message>
        <source>Why?</source>
        <translation>Warum?</translation>
    </message>
    <message>
        <source>Shows how this time is calculated</source>
        <translation>Zeigt, wie diese Zeit berechnet wird</translation>
    </message>
    <message>
        <source>Simulating …</source>
        <translation>Simulation läuft …</translation>
    </message>
    <message>
        <source>paused</source>
        <translation>angehalten</translation>
    </message>
    <message>
        <source>The processes and gradients are real, but their times follow from the settings. So the points of Epoch time equal the model by construction; Measure tests the model.</source>
        <translation>Prozesse und Gradienten sind echt, aber ihre Zeiten folgen aus den Einstellungen. Die Punkte der Epochenzeit gleichen daher per Konstruktion dem Modell; „Messen“ prüft das Modell.</translation>
    </message>
    <message>
        <source>not run yet</source>
        <translation>nicht gestartet</translation>
    </message>
</context>
<context>
    <name>ringside::StudentDialog</name>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Name and student ID</source>
        <translation>Name und Matrikelnummer</translation>
    </message>
    <message>
        <source>Student ID</source>
        <translation>Matrikelnummer</translation>
    </message>
    <message>
        <source>I am &amp;correcting my ID: keep my answers</source>
        <translation>Ich &amp;korrigiere meine Nummer: Antworten behalten</translation>
    </message>
    <message>
        <source>I am &amp;another student</source>
        <translation>Ich bin eine &amp;andere Person</translation>
    </message>
    <message>
        <source>Enter your student ID exactly: your homework questions use numbers derived from it.</source>
        <translation>Ihre Matrikelnummer bestimmt die Werte Ihrer Hausaufgabe; geben Sie sie daher genau ein.</translation>
    </message>
</context>
<context>
    <name>ringside::StudyChance</name>
    <message>
        <source>no difference</source>
        <translation>kein Unterschied</translation>
    </message>
    <message>
        <source>Is it significant?</source>
        <translation>Ist es signifikant?</translation>
    </message>
    <message numerus="yes">
        <source>Run %n more seed(s)</source>
        <translation>
            <numerusform>%n Seed mehr</numerusform>
            <numerusform>%n Seeds mehr</numerusform>
        </translation>
    </message>
    <message>
        <source>Click a configuration to compare it, or Ctrl+click to pick a pair. Only finished runs are compared.</source>
        <translation>Zum Vergleichen eine Konfiguration anklicken, oder zwei mit Strg. Nur fertige Läufe zählen.</translation>
    </message>
    <message numerus="yes">
        <source>A conclusive result needs about %n more seed(s) (takes %1).</source>
        <translation>
            <numerusform>Noch ca. %n Seed nötig (%1).</numerusform>
            <numerusform>Noch ca. %n Seeds nötig (%1).</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ringside::StudyNotes</name>
    <message>
        <source>Notes</source>
        <translation>Notizen</translation>
    </message>
    <message>
        <source>Question</source>
        <translation>Frage</translation>
    </message>
    <message>
        <source>Answer so far</source>
        <translation>Antwort bisher</translation>
    </message>
    <message>
        <source>Your notes</source>
        <translation>Ihre Notizen</translation>
    </message>
    <message>
        <source>No runs yet.</source>
        <translation>Noch keine Läufe.</translation>
    </message>
    <message>
        <source>Updated as runs finish.</source>
        <translation>Wird laufend aktualisiert.</translation>
    </message>
    <message>
        <source>Your notes are saved with the sweep and appear in its report.</source>
        <translation>Ihre Notizen werden mit dem Sweep gespeichert und erscheinen im Bericht.</translation>
    </message>
    <message>
        <source>How do the swept settings affect the results?</source>
        <translation>Wie wirken sich die variierten Felder aus?</translation>
    </message>
</context>
<context>
    <name>ringside::SweepChartPage</name>
    <message>
        <source>against</source>
        <translation>gegen</translation>
    </message>
    <message>
        <source>Result on the y axis</source>
        <translation>Ergebnis auf der y-Achse</translation>
    </message>
    <message>
        <source>Quantity on the x axis</source>
        <translation>Größe auf der x-Achse</translation>
    </message>
    <message>
        <source>Published equations</source>
        <translation>Publizierte Gleichungen</translation>
    </message>
</context>
<context>
    <name>ringside::SweepForm</name>
    <message>
        <source>Varied field %1</source>
        <translation>Verändertes Feld %1</translation>
    </message>
    <message>
        <source>field to vary</source>
        <translation>zu veränderndes Feld</translation>
    </message>
    <message>
        <source>Values of field %1</source>
        <translation>Werte von Feld %1</translation>
    </message>
    <message>
        <source>Choose a field to vary, and its values.</source>
        <translation>Wählen Sie ein Feld und seine Werte.</translation>
    </message>
    <message>
        <source>Fields to vary</source>
        <translation>Variierte Felder</translation>
    </message>
    <message>
        <source>Based on the current scenario:</source>
        <translation>Basiert auf dem aktuellen Szenario:</translation>
    </message>
    <message>
        <source>Based on the scenario %1:</source>
        <translation>Basiert auf dem Szenario %1:</translation>
    </message>
    <message>
        <source>values</source>
        <translation>Werte</translation>
    </message>
    <message>
        <source>enter values separated by commas</source>
        <translation>Werte durch Kommas getrennt eingeben</translation>
    </message>
</context>
<context>
    <name>ringside::SweepRunner</name>
    <message>
        <source>about %1</source>
        <translation>etwa %1</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1 bis %2</translation>
    </message>
    <message numerus="yes">
        <source>%n run(s), taking %1</source>
        <translation>
            <numerusform>%n Lauf, %1</numerusform>
            <numerusform>%n Läufe, %1</numerusform>
        </translation>
    </message>
    <message>
        <source>Report saved.</source>
        <translation>Bericht gespeichert.</translation>
    </message>
    <message>
        <source>The report was not written: %1</source>
        <translation>Der Bericht wurde nicht geschrieben: %1</translation>
    </message>
    <message>
        <source>A sweep is running. Pause it first.</source>
        <translation>Ein Sweep läuft. Halten Sie ihn erst an.</translation>
    </message>
    <message>
        <source>Loaded from %1. Press &quot;Rebuild&quot; to repeat the runs behind this figure.</source>
        <translation>Aus %1 geladen. „Neu bauen“ wiederholt alle Läufe.</translation>
    </message>
    <message numerus="yes">
        <source>Rebuilt: all %n run(s) reproduced the original results and weights.</source>
        <translation>
            <numerusform>Reproduziert: %n Lauf ergab die ursprünglichen Ergebnisse und Gewichte.</numerusform>
            <numerusform>Reproduziert: Alle %n Läufe ergaben die ursprünglichen Ergebnisse und Gewichte.</numerusform>
        </translation>
    </message>
    <message>
        <source>Not reproduced exactly: %2 of %1 runs ended with the original weights, and %3 of those also gave the original results.</source>
        <translation>Nicht exakt reproduziert: %2 von %1 Läufen ergaben die ursprünglichen Gewichte, %3 auch die Ergebnisse.</translation>
    </message>
    <message>
        <source>%1 of %2 runs</source>
        <translation>%1 von %2 Läufen</translation>
    </message>
    <message>
        <source>%1 left</source>
        <translation>noch %1</translation>
    </message>
    <message>
        <source>paused; finished runs are saved</source>
        <translation>angehalten; fertige Läufe bleiben</translation>
    </message>
    <message>
        <source>Writing the report …</source>
        <translation>Schreibt den Bericht …</translation>
    </message>
    <message>
        <source>Runs on shaped links: %1, taking about %2</source>
        <translation>Läufe auf gedrosselten Verbindungen: %1, Dauer etwa %2</translation>
    </message>
</context>
<context>
    <name>ringside::SweepView</name>
    <message>
        <source>Sweep</source>
        <translation>Sweep</translation>
    </message>
    <message>
        <source>Sweep: %1</source>
        <translation>Sweep: %1</translation>
    </message>
    <message>
        <source>Configurations and results</source>
        <translation>Konfigurationen und Ergebnisse</translation>
    </message>
    <message>
        <source>Runs and notes</source>
        <translation>Läufe und Notizen</translation>
    </message>
    <message>
        <source>Runs</source>
        <translation>Läufe</translation>
    </message>
    <message>
        <source>Summary and notes</source>
        <translation>Fazit und Notizen</translation>
    </message>
    <message>
        <source>E&amp;xport …</source>
        <translation>E&amp;xport …</translation>
    </message>
    <message>
        <source>A saved PDF or SVG embeds the sweep. Open it under &quot;Earlier sweeps&quot; to rebuild the figure.</source>
        <translation>Eine gespeicherte PDF- oder SVG-Datei enthält den Sweep. Öffnen Sie sie unter „Frühere Sweeps“, um die Abbildung neu zu erstellen.</translation>
    </message>
    <message>
        <source>More</source>
        <translation>Mehr</translation>
    </message>
    <message>
        <source>&amp;Play the marked pair side by side</source>
        <translation>Markiertes &amp;Paar nebeneinander abspielen</translation>
    </message>
    <message>
        <source>Copy the &amp;caption</source>
        <translation>Bild&amp;unterschrift kopieren</translation>
    </message>
    <message>
        <source>Save &amp;runs.csv …</source>
        <translation>&amp;runs.csv speichern …</translation>
    </message>
    <message>
        <source>Save rep&amp;ort …</source>
        <translation>&amp;Bericht speichern …</translation>
    </message>
    <message>
        <source>Seeds</source>
        <translation>Seeds</translation>
    </message>
    <message>
        <source>all runs</source>
        <translation>alle Läufe</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 von %2</translation>
    </message>
    <message numerus="yes">
        <source>Run %n &amp;more seed(s)</source>
        <translation>
            <numerusform>%n Seed &amp;mehr</numerusform>
            <numerusform>%n Seeds &amp;mehr</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Some comparisons are inconclusive and need about %n more seed(s).</source>
        <translation>
            <numerusform>Manche Vergleiche sind offen und brauchen noch etwa %n Seed.</numerusform>
            <numerusform>Manche Vergleiche sind offen und brauchen noch etwa %n Seeds.</numerusform>
        </translation>
    </message>
    <message>
        <source>All comparisons are conclusive. More seeds narrow the confidence intervals.</source>
        <translation>Alle Vergleiche sind entschieden. Mehr Seeds verkleinern die Konfidenzintervalle.</translation>
    </message>
    <message>
        <source>The extra runs take %1.</source>
        <translation>Dauer der zusätzlichen Läufe: %1.</translation>
    </message>
    <message>
        <source>Written to %1.</source>
        <translation>Geschrieben nach %1.</translation>
    </message>
    <message>
        <source>Save one row per run</source>
        <translation>Eine Zeile pro Lauf speichern</translation>
    </message>
    <message>
        <source>CSV table (*.csv)</source>
        <translation>CSV-Tabelle (*.csv)</translation>
    </message>
    <message>
        <source>Report folder</source>
        <translation>Ordner des Berichts</translation>
    </message>
</context>
<context>
    <name>ringside::TabRail</name>
    <message>
        <source>Main tabs</source>
        <translation>Haupt-Tabs</translation>
    </message>
    <message>
        <source>Run</source>
        <translation>Lauf</translation>
    </message>
    <message>
        <source>Compare</source>
        <translation>Vergleich</translation>
    </message>
    <message>
        <source>What if</source>
        <translation>Was wäre, wenn</translation>
    </message>
    <message>
        <source>Lessons</source>
        <translation>Lektionen</translation>
    </message>
    <message>
        <source>%1 (Alt+%2)</source>
        <translation>%1 (Alt+%2)</translation>
    </message>
</context>
<context>
    <name>ringside::TableImport</name>
    <message>
        <source>Table &amp;preview</source>
        <translation>T&amp;abellenvorschau</translation>
    </message>
    <message>
        <source>%1 has changed since this run, so running it again may give different results.</source>
        <translation>%1 wurde seit diesem Lauf geändert; ein erneuter Lauf kann andere Ergebnisse liefern.</translation>
    </message>
</context>
<context>
    <name>ringside::TablePreview</name>
    <message>
        <source>input</source>
        <translation>Eingabe</translation>
    </message>
    <message>
        <source>label</source>
        <translation>Label</translation>
    </message>
    <message>
        <source>dropped</source>
        <translation>weggelassen</translation>
    </message>
    <message>
        <source>dropped: ID</source>
        <translation>weggelassen: ID</translation>
    </message>
    <message>
        <source>dropped: free text</source>
        <translation>weggelassen: Freitext</translation>
    </message>
    <message>
        <source>dropped: empty</source>
        <translation>weggelassen: leer</translation>
    </message>
    <message>
        <source>dropped: constant</source>
        <translation>weggelassen: konstant</translation>
    </message>
    <message>
        <source>Fit the model to this table</source>
        <translation>Modell an diese Tabelle anpassen</translation>
    </message>
    <message>
        <source>Table preview</source>
        <translation>Tabellenvorschau</translation>
    </message>
    <message>
        <source>Columns; checked ones are inputs</source>
        <translation>Spalten; markierte sind Eingaben</translation>
    </message>
    <message>
        <source>Column</source>
        <translation>Spalte</translation>
    </message>
    <message>
        <source>Use</source>
        <translation>Verwendung</translation>
    </message>
    <message>
        <source>Categorical</source>
        <translation>Kategorial</translation>
    </message>
    <message>
        <source>First values</source>
        <translation>Erste Werte</translation>
    </message>
    <message>
        <source>Warnings</source>
        <translation>Warnungen</translation>
    </message>
    <message>
        <source>Classification</source>
        <translation>Klassifikation</translation>
    </message>
    <message>
        <source>Regression</source>
        <translation>Regression</translation>
    </message>
    <message>
        <source>Label</source>
        <translation>Label</translation>
    </message>
    <message>
        <source>Task</source>
        <translation>Aufgabe</translation>
    </message>
    <message>
        <source>Reading the table …</source>
        <translation>Tabelle wird gelesen …</translation>
    </message>
    <message>
        <source>automatic</source>
        <translation>automatisch</translation>
    </message>
    <message>
        <source>Until this is fixed, Run uses the previous scenario.</source>
        <translation>Bis das behoben ist, verwendet „Start“ das vorherige Szenario.</translation>
    </message>
</context>
<context>
    <name>ringside::TimelineView</name>
    <message>
        <source>Timeline</source>
        <translation>Zeitleiste</translation>
    </message>
    <message>
        <source>%1 at %2 s</source>
        <translation>%1 bei %2 s</translation>
    </message>
    <message>
        <source>Start a run to see each node&apos;s activity over time.</source>
        <translation>Starten Sie einen Lauf, um die Aktivität jedes Knotens zu sehen.</translation>
    </message>
    <message>
        <source>Draw all steps with equal width</source>
        <translation>Alle Schritte gleich breit darstellen</translation>
    </message>
    <message>
        <source>Timeline of %1</source>
        <translation>Zeitleiste von %1</translation>
    </message>
    <message>
        <source>by step</source>
        <translation>nach Schritt</translation>
    </message>
    <message>
        <source>Up and Down select a lane; Left and Right then read its intervals.</source>
        <translation>Pfeil auf und ab wählen eine Spur; Pfeil links und rechts lesen dann ihre Abschnitte vor.</translation>
    </message>
</context>
<context>
    <name>ringside::TriedPanel</name>
    <message>
        <source>predicted</source>
        <translation>vorhergesagt</translation>
    </message>
    <message>
        <source>Compare two</source>
        <translation>Vergleich</translation>
    </message>
    <message>
        <source>Runs and changes so far</source>
        <translation>Bisherige Läufe und Änderungen</translation>
    </message>
    <message>
        <source>Enter restores a row&apos;s settings. With two rows selected, it compares them.</source>
        <translation>Die Eingabetaste stellt die Einstellungen einer Zeile wieder her. Sind zwei Zeilen ausgewählt, vergleicht sie diese.</translation>
    </message>
    <message>
        <source>Double-click to restore these settings.</source>
        <translation>Ein Doppelklick stellt diese Einstellungen wieder her.</translation>
    </message>
    <message>
        <source>Compare the selected row with the latest. Ctrl+click selects a second row.</source>
        <translation>Die ausgewählte Zeile mit der neuesten vergleichen. Strg+Klick wählt eine zweite Zeile aus.</translation>
    </message>
    <message>
        <source>Compare the two selected rows</source>
        <translation>Die beiden ausgewählten Zeilen vergleichen</translation>
    </message>
    <message>
        <source>Select two rows without a fault</source>
        <translation>Wählen Sie zwei Zeilen ohne Störung aus</translation>
    </message>
    <message>
        <source>Compare this result with its baseline. Ctrl+click selects two rows.</source>
        <translation>Dieses Ergebnis mit seiner Vergleichsbasis vergleichen. Strg+Klick wählt zwei Zeilen aus.</translation>
    </message>
</context>
<context>
    <name>ringside::VariantBar</name>
    <message>
        <source>Add a variant</source>
        <translation>Variante hinzufügen</translation>
    </message>
    <message>
        <source>Variant %1: %2</source>
        <translation>Variante %1: %2</translation>
    </message>
    <message>
        <source>reading …</source>
        <translation>wird gelesen …</translation>
    </message>
    <message>
        <source>queued</source>
        <translation>eingereiht</translation>
    </message>
    <message>
        <source>running</source>
        <translation>läuft</translation>
    </message>
    <message>
        <source>Other settings …</source>
        <translation>Weitere Einstellungen …</translation>
    </message>
    <message>
        <source>Make this the baseline</source>
        <translation>Als Referenz verwenden</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>Entfernen</translation>
    </message>
    <message>
        <source>Architecture</source>
        <translation>Architektur</translation>
    </message>
    <message>
        <source>Workers</source>
        <translation>Worker</translation>
    </message>
    <message>
        <source>Network</source>
        <translation>Netz</translation>
    </message>
    <message>
        <source>Current scenario</source>
        <translation>Aktuelles Szenario</translation>
    </message>
    <message>
        <source>Saved run</source>
        <translation>Gespeicherter Lauf</translation>
    </message>
    <message>
        <source>Another file …</source>
        <translation>Andere Datei …</translation>
    </message>
    <message>
        <source>Choose a run</source>
        <translation>Einen Lauf wählen</translation>
    </message>
    <message>
        <source>Runs (*.ringside)</source>
        <translation>Läufe (*.ringside)</translation>
    </message>
    <message>
        <source>Python file …</source>
        <translation>Python-Datei …</translation>
    </message>
    <message>
        <source>Choose a Python file</source>
        <translation>Python-Datei wählen</translation>
    </message>
    <message>
        <source>Python files (*.py)</source>
        <translation>Python-Dateien (*.py)</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>Alle Dateien (*)</translation>
    </message>
    <message>
        <source>Settings of variant %1</source>
        <translation>Einstellungen von Variante %1</translation>
    </message>
    <message>
        <source>Search settings</source>
        <translation>Einstellungen durchsuchen</translation>
    </message>
    <message>
        <source>Run a PyTorch script with File &gt; Open first, and then choose its saved run.</source>
        <translation>Führen Sie ein PyTorch-Skript zuerst mit Datei &gt; Öffnen aus und wählen Sie dann seinen gespeicherten Lauf.</translation>
    </message>
    <message>
        <source>Phase</source>
        <translation>Phase</translation>
    </message>
    <message>
        <source>whole run: %1</source>
        <translation>ganzer Lauf: %1</translation>
    </message>
</context>
<context>
    <name>ringside::VideoExportForm</name>
    <message>
        <source>x </source>
        <translation>× </translation>
    </message>
    <message>
        <source>1 = default slow-motion speed; 2 = twice as fast</source>
        <translation>1 = Standardtempo der Zeitlupe; 2 = doppelt so schnell</translation>
    </message>
    <message>
        <source>1280 x 720 px</source>
        <translation>1280 × 720 px</translation>
    </message>
    <message>
        <source>1920 x 1080 px</source>
        <translation>1920 × 1080 px</translation>
    </message>
    <message>
        <source>960 x 540 px</source>
        <translation>960 × 540 px</translation>
    </message>
    <message>
        <source>Light</source>
        <translation>Hell</translation>
    </message>
    <message>
        <source>Dark</source>
        <translation>Dunkel</translation>
    </message>
    <message>
        <source>&amp;From step</source>
        <translation>&amp;Von Schritt</translation>
    </message>
    <message>
        <source>&amp;To step</source>
        <translation>&amp;Bis Schritt</translation>
    </message>
    <message>
        <source>S&amp;peed</source>
        <translation>Te&amp;mpo</translation>
    </message>
    <message>
        <source>Si&amp;ze</source>
        <translation>&amp;Größe</translation>
    </message>
    <message>
        <source>Sty&amp;le</source>
        <translation>A&amp;ussehen</translation>
    </message>
    <message>
        <source>Loading steps …</source>
        <translation>Schritte werden geladen …</translation>
    </message>
    <message>
        <source>The last step must not be before the first.</source>
        <translation>Der letzte Schritt darf nicht vor dem ersten liegen.</translation>
    </message>
    <message>
        <source>Select at most %1 steps.</source>
        <translation>Wählen Sie höchstens %1 Schritte.</translation>
    </message>
    <message>
        <source>No messages are loaded for these steps.</source>
        <translation>Für diese Schritte sind keine Nachrichten geladen.</translation>
    </message>
    <message>
        <source>Duration: %1 s, including fast-forwards and pauses</source>
        <translation>Dauer: %1 s mit Zeitraffer und Pausen</translation>
    </message>
    <message>
        <source>Video (*.mp4)</source>
        <translation>Video (*.mp4)</translation>
    </message>
    <message>
        <source>Animated GIF (*.gif)</source>
        <translation>Animiertes GIF (*.gif)</translation>
    </message>
    <message>
        <source>Image sequence (*.png)</source>
        <translation>Bildfolge (*.png)</translation>
    </message>
    <message>
        <source>Save animation</source>
        <translation>Animation speichern</translation>
    </message>
    <message>
        <source>&amp;Include the timeline</source>
        <translation>Zeitleiste e&amp;inblenden</translation>
    </message>
    <message>
        <source>Steps of the first run, %1</source>
        <translation>Schritte des ersten Laufs, %1</translation>
    </message>
    <message>
        <source>Slides in the PDF, one per hop: %1</source>
        <translation>Folien im PDF, eine pro Hop: %1</translation>
    </message>
    <message>
        <source>ffmpeg is not installed, so only PNG frames can be saved, not MP4 or GIF.</source>
        <translation>ffmpeg ist nicht installiert, daher lassen sich nur PNG-Bilder speichern, nicht MP4 oder GIF.</translation>
    </message>
    <message>
        <source>Save slides</source>
        <translation>Folien speichern</translation>
    </message>
    <message>
        <source>Show the &amp;result and the charts</source>
        <translation>E&amp;rgebnis und Diagramme zeigen</translation>
    </message>
    <message>
        <source>As when presenting. Slides then have one per stage of the step, instead of one per hop.</source>
        <translation>Wie beim Präsentieren. Es gibt dann eine Folie pro Abschnitt des Schritts statt einer pro Hop.</translation>
    </message>
    <message>
        <source>Slides in the PDF: %1</source>
        <translation>Folien im PDF: %1</translation>
    </message>
    <message>
        <source>Slides (*.pdf)</source>
        <translation>Folien (*.pdf)</translation>
    </message>
</context>
<context>
    <name>ringside::WhatIfChart</name>
    <message>
        <source>Pin axis</source>
        <translation>Achse fixieren</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>Ergebnis</translation>
    </message>
    <message>
        <source>Quantity on the x axis</source>
        <translation>Größe auf der x-Achse</translation>
    </message>
    <message>
        <source>against</source>
        <translation>gegen</translation>
    </message>
    <message>
        <source>Curves</source>
        <translation>Kurven</translation>
    </message>
    <message>
        <source>Usual rivals</source>
        <translation>Übliche Alternativen</translation>
    </message>
    <message>
        <source>Second network</source>
        <translation>Zweites Netzwerk</translation>
    </message>
    <message>
        <source>None</source>
        <translation>Keines</translation>
    </message>
    <message>
        <source>Other sliders then reshape the curves, and the headline compares with the setup before</source>
        <translation>Andere Regler verformen dann die Kurven, und die Überschrift vergleicht mit dem Setup davor</translation>
    </message>
</context>
<context>
    <name>ringside::WhatIfTab</name>
    <message>
        <source>What would help most</source>
        <translation>Was am meisten hilft</translation>
    </message>
    <message>
        <source>Scenario from What if</source>
        <translation>Szenario aus „Was wäre, wenn“</translation>
    </message>
</context>
<context>
    <name>ringside::WindowNotice</name>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>Meldung</translation>
    </message>
</context>
<context>
    <name>ringside::WorkerPanel</name>
    <message>
        <source>Waiting and contributions per worker</source>
        <translation>Wartezeit und Beiträge pro Worker</translation>
    </message>
    <message>
        <source>median</source>
        <translation>Median</translation>
    </message>
    <message>
        <source>Waiting per worker</source>
        <translation>Wartezeit pro Worker</translation>
    </message>
    <message>
        <source>Waited</source>
        <translation>Wartezeit</translation>
    </message>
    <message>
        <source>Waited in %1 of training</source>
        <translation>Wartezeit in %1 Training</translation>
    </message>
    <message>
        <source>Waited in %1</source>
        <translation>Wartezeit in %1</translation>
    </message>
    <message>
        <source>Waited in %1 after the change</source>
        <translation>Wartezeit in %1 nach der Änderung</translation>
    </message>
    <message>
        <source>%1 (straggler)</source>
        <translation>%1 (Straggler)</translation>
    </message>
    <message>
        <source>%1, simulated: %2</source>
        <translation>%1, simuliert: %2</translation>
    </message>
    <message>
        <source>staleness %1</source>
        <translation>Staleness %1</translation>
    </message>
    <message>
        <source>Click to see what each worker waits for.</source>
        <translation>Ein Klick zeigt, worauf jeder Worker wartet.</translation>
    </message>
    <message>
        <source>Replay, up to %1</source>
        <translation>Wiedergabe bis %1</translation>
    </message>
    <message>
        <source>Up to %1</source>
        <translation>Bis %1</translation>
    </message>
    <message>
        <source>fresh</source>
        <translation>frisch</translation>
    </message>
    <message>
        <source>stale</source>
        <translation>veraltet</translation>
    </message>
    <message>
        <source>skipped</source>
        <translation>ausgelassen</translation>
    </message>
    <message>
        <source>up to %1</source>
        <translation>bis %1</translation>
    </message>
    <message>
        <source>baseline</source>
        <translation>Vergleichsbasis</translation>
    </message>
    <message>
        <source>median of %1</source>
        <translation>Median von %1</translation>
    </message>
    <message>
        <source>rounds stale</source>
        <translation>Runden alt</translation>
    </message>
    <message>
        <source>%1, simulated for the same samples: %2</source>
        <translation>%1, für dieselben Beispiele simuliert: %2</translation>
    </message>
    <message>
        <source>%1, same samples: %2</source>
        <translation>%1, dieselben Beispiele: %2</translation>
    </message>
    <message>
        <source>%1, same samples</source>
        <translation>%1, dieselben Beispiele</translation>
    </message>
    <message>
        <source>Waited after the change</source>
        <translation>Gewartet seit Änderung</translation>
    </message>
    <message>
        <source>Switches between one step of both setups and the rows of workers</source>
        <translation>Wechselt zwischen einem Schritt beider Setups und den Zeilen der Worker</translation>
    </message>
    <message>
        <source>Workers</source>
        <translation>Worker</translation>
    </message>
    <message>
        <source>One step</source>
        <translation>Ein Schritt</translation>
    </message>
    <message>
        <source>Show the workers</source>
        <translation>Die Worker zeigen</translation>
    </message>
    <message>
        <source>Show one step</source>
        <translation>Einen Schritt zeigen</translation>
    </message>
    <message>
        <source>Simulating one step …</source>
        <translation>Ein Schritt wird simuliert …</translation>
    </message>
    <message>
        <source>frozen</source>
        <translation>eingefroren</translation>
    </message>
    <message>
        <source>dead</source>
        <translation>tot</translation>
    </message>
</context>
<context>
    <name>ringside::WorksheetView</name>
    <message>
        <source>Calculation for the selected layout</source>
        <translation>Rechnung für das ausgewählte Layout</translation>
    </message>
    <message>
        <source>Quantity</source>
        <translation>Größe</translation>
    </message>
    <message>
        <source>Textbook formula</source>
        <translation>Lehrbuchformel</translation>
    </message>
    <message>
        <source>Textbook</source>
        <translation>Lehrbuch</translation>
    </message>
    <message>
        <source>Ringside</source>
        <translation>Ringside</translation>
    </message>
    <message>
        <source>Difference</source>
        <translation>Unterschied</translation>
    </message>
    <message>
        <source>%1: textbook %2 = %3, Ringside %4. %5</source>
        <translation>%1: Lehrbuch %2 = %3, Ringside %4. %5</translation>
    </message>
</context>
<context>
    <name>ringside::WritingBox</name>
    <message>
        <source>&amp;Save...</source>
        <translation>&amp;Speichern …</translation>
    </message>
    <message>
        <source>St&amp;op</source>
        <translation>St&amp;opp</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
    <message>
        <source>Stopped.</source>
        <translation>Gestoppt.</translation>
    </message>
    <message>
        <source>Writing: %1 %</source>
        <translation>Wird geschrieben: %1 %</translation>
    </message>
    <message>
        <source>Export progress</source>
        <translation>Exportfortschritt</translation>
    </message>
    <message>
        <source>Saved to %1.</source>
        <translation>Unter %1 gespeichert.</translation>
    </message>
    <message>
        <source>Writing …</source>
        <translation>Wird geschrieben …</translation>
    </message>
</context>
</TS>
