format: 1
id: just-send-it
title: {en: "Why not just send +1?", de: "Warum nicht einfach +1 senden?", tr: "Neden yalnızca +1 göndermiyoruz?"}
minutes: 7
kind: lesson
idea:
  en: "Merging a state twice is harmless, but applying an operation twice is not. An operation-based counter needs each operation exactly once: resend what is missing, and discard duplicates."
  de: "Einen Zustand zweimal zusammenzuführen schadet nicht, eine Operation zweimal anzuwenden schon. Ein operationsbasierter Zähler braucht jede Operation genau einmal: Fehlendes erneut senden, Duplikate verwerfen."
  tr: "Bir durumu iki kez birleştirmek zararsızdır, ama bir işlemi iki kez uygulamak değildir. İşlem tabanlı sayaç her işleme tam bir kez ihtiyaç duyar: eksikler yeniden gönderilir, kopyalar atılır."
misconception:
  en: Additions commute, so it is enough to send each one to everybody.
  de: Additionen sind kommutativ, also genügt es, jede an alle zu senden.
  tr: Toplama değişmelidir; bu yüzden her birini herkese göndermek yeter.
teacher:
  en: "Ask why TCP is not enough: after a broken connection, the sender cannot know what arrived. Pages 5 and 6 run FIFO order, whose buffer is the subject of the next lesson."
  de: "Fragen, warum TCP nicht genügt: Nach einem Verbindungsabbruch weiß der Absender nicht, was angekommen ist. Die Seiten 5 und 6 nutzen die FIFO-Ordnung, deren Puffer Thema der nächsten Lektion ist."
  tr: "TCP’nin neden yetmediğini sorun: bağlantı koptuktan sonra gönderici neyin ulaştığını bilemez. 5. ve 6. sayfalar FIFO sırasını kullanır; onun arabelleği sonraki dersin konusudur."
needs: {rule: operations, delivery: arrival, nodes: 3, topology: mesh, hop: 0.6 s}
vary:
  first: [2, 3, 4]
  second: [5, 6]
  other: [n2, n3]
steps:
  - say:
      en: So far, nodes have sent their state. Why not just send the operation? n1 adds 1 and broadcasts “+1” as message m1. Each node applies whatever arrives. n2 already has it.
      de: Bisher haben Knoten ihren Zustand gesendet. Warum nicht einfach die Operation? n1 addiert 1 und sendet „+1“ als Nachricht m1 an alle. Jeder Knoten wendet an, was ankommt. n2 hat sie schon.
      tr: Şimdiye dek düğümler durumlarını gönderdi. Neden yalnızca işlemi göndermesinler? n1, 1 ekler ve “+1”i m1 mesajı olarak herkese yayınlar. Her düğüm ulaşan her şeyi uygular. n2 onu aldı bile.
    do: [manual on, n1+1>m1, m1>n2]
  - say:
      en: A sender that gets no acknowledgement tries again, so a message can arrive twice. Two copies of m1 now wait for n3. What will n3 show once both have arrived?
      de: Ein Absender ohne Bestätigung versucht es erneut, also kann eine Nachricht zweimal ankommen. Jetzt warten zwei Kopien von m1 auf n3. Was zeigt n3, wenn beide angekommen sind?
      tr: Onay alamayan gönderici yeniden dener; bu yüzden bir mesaj iki kez ulaşabilir. Şimdi m1’in iki kopyası n3’ü bekliyor. İkisi de ulaşınca n3 ne gösterecek?
    do: [duplicate m1 to n3]
    ask:
      form: choice
      vote: yes
      options:
        - text: {en: "1, like the other nodes", de: "1, wie die anderen Knoten", tr: Diğer düğümler gibi 1}
          right: value(n3) = 1
          because:
            en: This holds only if n3 checks which operations it has already applied.
            de: Das gilt nur, wenn n3 prüft, welche Operationen er schon angewendet hat.
            tr: Bu, ancak n3 hangi işlemleri zaten uyguladığını denetlerse geçerlidir.
          world: {delivery: fifo}
        - text: {en: "2, more than the other nodes", de: "2, mehr als die anderen Knoten", tr: "Diğer düğümlerden fazla: 2"}
          right: value(n3) = 2
          because:
            en: n3 applies whatever arrives, so it adds 1 for each copy.
            de: n3 wendet an, was ankommt, und addiert daher 1 für jede Kopie.
            tr: n3 ulaşan her şeyi uygular; bu yüzden her kopya için 1 ekler.
      reveal:
        do: [m1>n3, m1>n3, remember duplicated]
        say:
          en: "One update has counted twice. Adding 1 is not idempotent: doing it again changes the result."
          de: "Ein Update wurde doppelt gezählt. 1 zu addieren ist nicht idempotent: Eine Wiederholung ändert das Ergebnis."
          tr: "Tek güncelleme iki kez sayıldı. 1 eklemek idempotent değildir: yinelemek sonucu değiştirir."
  - say:
      en: Never retrying is no cure. n1 adds 1 again, and its message to n2 is lost. Three nodes now show three values, and nothing repairs that. Each operation must be applied exactly once.
      de: Nie zu wiederholen hilft auch nicht. n1 addiert wieder 1, und die Nachricht an n2 geht verloren. Drei Knoten zeigen drei Werte, und nichts repariert das. Jede Operation muss genau einmal angewendet werden.
      tr: Hiç yeniden denememek de çare değil. n1 yine 1 ekler ve n2’ye giden mesajı kaybolur. Üç düğüm üç ayrı değer gösteriyor ve bunu hiçbir şey onarmaz. Her işlem tam bir kez uygulanmalıdır.
    do: [n1+1>m2, m2>n3, drop m2 to n2]
  - say:
      en: We start over with the PN-counter, whose messages carry the author’s entry. n1 adds {first} and then {second}. For n3, the first message is lost and the second arrives twice. What will n3 show?
      de: Wir beginnen neu mit dem PN-Zähler, dessen Nachrichten den Eintrag des Urhebers tragen. n1 addiert {first} und dann {second}. Für n3 geht die erste Nachricht verloren, die zweite kommt zweimal an. Was zeigt n3 dann?
      tr: Mesajları, güncellemeyi yapanın girdisini taşıyan PN sayacıyla baştan başlıyoruz. n1 önce {first}, sonra {second} ekler. n3 için ilk mesaj kaybolur, ikincisi iki kez ulaşır. n3 ne gösterecek?
    do: [start over with pn, "n1+{first}>m1", m1>n2, drop m1 to n3, "n1+{second}>m2", m2>n2, duplicate m2 to n3]
    ask:
      form: number
      answer: value(n3)
      reveal:
        do: [m2>n3, m2>n3]
        say:
          en: The entry is a running total, so m2 makes up for the lost m1. Merging takes the maximum, so the second copy changes nothing. States tolerate both faults.
          de: Der Eintrag ist eine laufende Summe, also ersetzt m2 das verlorene m1. Das Zusammenführen nimmt das Maximum, also ändert die zweite Kopie nichts. Zustände vertragen beide Fehler.
          tr: Girdi birikimli bir toplamdır; bu yüzden m2, kaybolan m1’i telafi eder. Birleştirme maksimumu alır; ikinci kopya hiçbir şeyi değiştirmez. Durumlar iki arızaya da dayanır.
  - say:
      en: Back to operations, with a repair. Authors number their operations. A node’s vector (n1, n2, n3) counts those it has applied, and it discards any it has counted. What is n3’s vector after both copies of n1’s m1 arrive?
      de: Zurück zu Operationen, nun repariert. Urheber nummerieren ihre Operationen. Der Vektor (n1, n2, n3) eines Knotens zählt die angewendeten; schon gezählte verwirft er. Welchen Vektor hat n3, wenn beide Kopien von m1 (von n1) angekommen sind?
      tr: Bir onarımla işlemlere dönelim. Düğümler kendi işlemlerini numaralar. Bir düğümün vektörü (n1, n2, n3) uyguladığı işlemleri sayar; saydıkları yeniden gelirse atılır. n1’den m1’in iki kopyası da ulaşınca n3’ün vektörü ne olur?
    do: [start over with operations fifo, "n1+{second}>m1", m1>n2, duplicate m1 to n3, "{other}+{first}>m2 m2>n1"]
    ask:
      form: vector
      answer: delivered(n3)
      reveal:
        do: [m1>n3, m1>n3]
        say:
          en: The vector counts operations, not amounts. m1 is n1’s operation number 1. The first copy raises n3’s entry for n1 to 1, so n3 discards the second.
          de: Der Vektor zählt Operationen, keine Beträge. m1 ist Operation Nummer 1 von n1. Die erste Kopie erhöht bei n3 den Eintrag für n1 auf 1, also verwirft n3 die zweite.
          tr: Vektör miktarları değil, işlemleri sayar. m1, n1’in 1 numaralı işlemidir. İlk kopya n3’te n1’in girdisini 1’e çıkarır; bu yüzden n3 ikinciyi atar.
  - say:
      en: "{other} also made an update, which reached only n1. But resending is now safe. We let the nodes compare their vectors and resend what is missing. Resending plus discarding duplicates gives exactly-once delivery."
      de: Ein Update von {other} hat nur n1 erreicht. Doch erneutes Senden ist jetzt sicher. Die Knoten vergleichen nun ihre Vektoren und senden Fehlendes nach. Nachsenden und das Verwerfen von Duplikaten ergeben zusammen Genau-einmal-Zustellung.
      tr: "{other} düğümünün yaptığı bir güncelleme yalnızca n1’e ulaştı. Ama yeniden göndermek artık güvenli. Düğümler şimdi vektörlerini karşılaştırıp eksikleri yeniden gönderiyor. Yeniden göndermek ve kopyaları atmak, birlikte tam bir kez teslim sağlar."
    do: [manual off]
    until: converged
terms:
  - term: {en: Operation-based CRDT, de: Operationsbasierter CRDT, tr: İşlem tabanlı CRDT}
    definition:
      en: A replicated data type whose nodes broadcast operations instead of states. Concurrent operations must commute, and each must be applied exactly once.
      de: Ein replizierter Datentyp, dessen Knoten Operationen statt Zustände senden. Nebenläufige Operationen müssen kommutieren, und jede muss genau einmal angewendet werden.
      tr: Düğümleri durum yerine işlem yayınlayan replike veri türü. Eşzamanlı işlemler değişmeli olmalı ve her biri tam bir kez uygulanmalıdır.
  - term: {en: Best-effort broadcast, de: Best-Effort-Broadcast, tr: En iyi çaba yayını}
    definition:
      en: The author sends a message to every node, and nobody repairs a loss.
      de: Der Urheber sendet eine Nachricht an jeden Knoten, und niemand repariert einen Verlust.
      tr: Gönderici mesajı her düğüme yollar; kaybı kimse onarmaz.
  - term: {en: Reliable broadcast, de: Zuverlässiger Broadcast, tr: Güvenilir yayın}
    definition:
      en: If one node that stays up applies an operation, all such nodes eventually apply it, exactly once.
      de: Wendet ein Knoten, der nicht ausfällt, eine Operation an, tun das schließlich alle solchen Knoten, genau einmal.
      tr: Çökmeyen bir düğüm bir işlemi uygularsa, çökmeyen tüm düğümler onu er geç tam bir kez uygular.
exam:
  question:
    en: A adds 2 and then 3. B never gets the first message, and gets the second twice. What does B show if it applies every operation that arrives? What if it merges PN-counter entries? What do operations need?
    de: A addiert 2 und dann 3. B erhält die erste Nachricht nie und die zweite zweimal. Was zeigt B, wenn es jede ankommende Operation anwendet? Was, wenn es Einträge eines PN-Zählers zusammenführt? Was brauchen Operationen?
    tr: A önce 2, sonra 3 ekliyor. B ilk mesajı hiç almıyor, ikinciyi iki kez alıyor. B ulaşan her işlemi uygularsa ne gösterir? Ya PN sayacı girdilerini birleştirirse? İşlemler neye ihtiyaç duyar?
  answer:
    en: "With operations, B shows 3 + 3 = 6. With entries, it shows max(5, 5) = 5, which is correct. Operations need reliable broadcast: missing ones are resent, and duplicates are recognised by their author and number."
    de: "Mit Operationen zeigt B 3 + 3 = 6. Mit Einträgen zeigt es richtig max(5, 5) = 5. Operationen brauchen zuverlässigen Broadcast: Fehlende werden nachgesendet, und Duplikate werden an Urheber und Nummer erkannt."
    tr: "İşlemlerle B, 3 + 3 = 6 gösterir. Girdilerle doğru değeri, max(5, 5) = 5’i gösterir. İşlemler güvenilir yayın gerektirir: eksikler yeniden gönderilir, kopyalar ise işlemi yapan düğümden ve numarasından tanınır."
reference: Shapiro et al., “A Comprehensive Study of Convergent and Commutative Replicated Data Types”, INRIA RR-7506, 2011
claims:
  - id: counted-twice
    says:
      en: In arrival order, the duplicate counted twice.
      de: In Ankunftsreihenfolge zählte das Duplikat doppelt.
      tr: Varış sırasında kopya iki kez sayıldı.
    holds: value(n3) at duplicated = 2
wrong:
  - {rule: pn, fails: counted-twice}
  - {delivery: fifo, fails: counted-twice}
