format: 1
id: new-then-old
title: {en: Two majority reads, de: Zweimal von der Mehrheit lesen, tr: İki çoğunluk okuması}
minutes: 7
kind: lesson
idea:
  en: "Majority reads are not linearizable: one can return an unconfirmed write that a later one misses. The repair is to write the result back to a majority before returning it."
  de: "Mehrheitslesen ist nicht linearisierbar: Ein Leser kann ein unbestätigtes Update sehen, das einem späteren fehlt. Abhilfe schafft, das Ergebnis vor der Antwort an eine Mehrheit zurückzuschreiben."
  tr: "Çoğunluk okumaları doğrusallaştırılabilir değildir: biri onaysız bir yazmayı döndürürken sonraki onu kaçırabilir. Çözüm, sonucu döndürmeden önce çoğunluğa geri yazmaktır."
misconception:
  en: With R + W > N, the system behaves like a single copy.
  de: Mit R + W > N verhält sich das System wie eine einzige Kopie.
  tr: R + W > N iken sistem tek bir kopya gibi davranır.
teacher:
  en: Draw the write and both reads as intervals, and ask at which instant the write took effect. The cut links stand in for slow messages, which have the same effect. For a register, write-back is the ABD algorithm. A counter also needs concurrent reads to agree on an order, so Hearsay repeats the round until a majority reports the same state.
  de: Das Update und beide Lesezugriffe als Intervalle zeichnen und fragen, in welchem Augenblick das Update wirksam wurde. Die getrennten Verbindungen stehen für langsame Nachrichten, die dasselbe bewirken. Bei einem Register ist das Zurückschreiben der ABD-Algorithmus. Bei einem Zähler müssen sich nebenläufige Leser zudem auf eine Reihenfolge einigen. Hearsay wiederholt die Runde deshalb, bis eine Mehrheit denselben Zustand meldet.
  tr: Yazmayı ve iki okumayı aralık olarak çizin; yazmanın hangi anda geçerli olduğunu sorun. Kesik bağlantılar, aynı etkiyi yapan yavaş mesajları temsil eder. Yazmaç için geri yazma, ABD algoritmasıdır. Sayaçta eşzamanlı okumaların bir sırada da anlaşması gerekir; bu yüzden Hearsay, çoğunluk aynı durumu bildirene dek turu yineler.
needs: {rule: pn, nodes: 5, topology: mesh, hop: 0.8 s}
steps:
  - say:
      en: Every read and write needs a majority, three of five nodes. The network is failing. A client adds 1 at n1, but the write reaches nobody else and times out.
      de: Lesen und Schreiben brauchen eine Mehrheit, drei von fünf Knoten. Das Netz ist gestört. Ein Client addiert 1 bei n1, doch das Update erreicht niemanden sonst und endet im Timeout.
      tr: Her okuma ve yazma çoğunluk, yani beş düğümden üçünü gerektiriyor. Ağ arızalı. Bir istemci n1’de 1 ekliyor, ama yazma başka kimseye ulaşmıyor ve zaman aşımına uğruyor.
    hide-status: yes
    do: [consistency majority, isolate n1, "cut n2-n4, n2-n5", add 1 at n1]
    until: unknown(n1)
  - say:
      en: Anna will read at n2. First n2 and n3 answer. Then n2 loses its link to n3 but reaches n1, which gives the third answer. Which value does Anna get?
      de: Anna liest gleich bei n2. Zuerst antworten n2 und n3. Dann verliert n2 die Verbindung zu n3, erreicht aber n1, der die dritte Antwort gibt. Welchen Wert erhält Anna?
      tr: Anna n2’den okuyacak. Önce n2 ve n3 yanıt veriyor. Sonra n2, n3 ile bağlantısını yitiriyor ama üçüncü yanıtı veren n1’e ulaşıyor. Anna hangi değeri alır?
    ask:
      form: number
      answer: read(n2)
      reveal:
        do: [read at n2, wait until answers(n2) = 2, cut n2-n3, heal n1-n2]
        until: answered(n2)
        say:
          en: A read merges its answers, and n1’s answer contains the write. That is allowed, because a write that timed out may still take effect.
          de: Beim Lesen werden die Antworten zusammengeführt, und die von n1 enthält das Update. Das ist erlaubt, denn ein Update mit Timeout darf noch wirksam werden.
          tr: Okuma yanıtları birleştirir ve n1’in yanıtı yazmayı içerir. Buna izin vardır, çünkü zaman aşımına uğrayan yazma yine de geçerli olabilir.
  - say:
      en: Anna tells Emil her result. Only then does Emil read at n4, also with a majority. What does he get?
      de: Anna nennt Emil ihr Ergebnis. Erst danach liest Emil bei n4, ebenfalls mit Mehrheit. Was erhält er?
      tr: Anna sonucunu Emil’e söylüyor. Emil ancak bundan sonra, yine çoğunlukla n4’ten okuyor. Ne alır?
    ask:
      form: choice
      vote: yes
      options:
        - text: {en: The same value as Anna, de: Denselben Wert wie Anna, tr: Anna ile aynı değeri}
          right: answered(n4) and read(n4) = read(n2)
          because:
            en: Both majorities contain n3, but n3 does not have the write. Read repair could not reach it, and Anna’s read did not wait for that.
            de: Beide Mehrheiten enthalten n3, aber n3 hat das Update nicht. Read Repair konnte ihn nicht erreichen, und Annas Lesen hat darauf nicht gewartet.
            tr: İki çoğunlukta da n3 var, ama n3’te yazma yok. Okuma onarımı ona ulaşamadı ve Anna’nın okuması bunu beklemedi.
          world: {do: [heal n2-n3, wait]}
        - text: {en: An older value, de: Einen älteren Wert, tr: Daha eski bir değeri}
          right: answered(n4) and read(n4) < read(n2)
          because:
            en: n3, n4 and n5 are a majority, and none of them has the write.
            de: n3, n4 und n5 sind eine Mehrheit, und keiner von ihnen hat das Update.
            tr: n3, n4 ve n5 bir çoğunluktur ve hiçbirinde yazma yok.
        - text: {en: A timeout, de: Einen Timeout, tr: Zaman aşımı}
          right: failed(n4)
          because:
            en: n4 still reaches n3 and n5, and three nodes are enough.
            de: n4 erreicht noch n3 und n5, und drei Knoten genügen.
            tr: n4 hâlâ n3 ve n5’e ulaşıyor; üç düğüm yeterli.
          world: {do: [isolate n4]}
      reveal:
        do: [read at n4, wait until answered(n4) or failed(n4), remember reads]
        say:
          en: First new, then old. A single copy could never do that, so majority reads are not linearizable. R + W > N protects only confirmed writes.
          de: Erst neu, dann alt. Bei einer einzigen Kopie wäre das unmöglich, Mehrheitslesen ist also nicht linearisierbar. R + W > N schützt nur bestätigte Updates.
          tr: Önce yeni, sonra eski. Tek bir kopyada bu asla olmaz; yani çoğunluk okumaları doğrusallaştırılabilir değildir. R + W > N yalnızca onaylanmış yazmaları korur.
  - say:
      en: "The repair is called write-back: a read must store its result at a majority before returning it. Hearsay’s linearizable reads do that. We switch to them, and another write gets stuck at n1."
      de: "Die Abhilfe heißt Zurückschreiben: Ein Leser muss sein Ergebnis bei einer Mehrheit speichern, bevor er es liefert. Hearsays linearisierbares Lesen tut das. Wir schalten um, und ein weiteres Update bleibt bei n1 hängen."
      tr: "Çözümün adı geri yazmadır: okuma, sonucunu döndürmeden önce çoğunlukta saklamalıdır. Hearsay’in doğrusallaştırılabilir okumaları bunu yapar. Onlara geçiyoruz ve bir yazma daha n1’de takılıyor."
    hide-status: yes
    do:
      - heal everything
      - wait
      - consistency write majority read linearizable
      - isolate n1
      - cut n2-n4, n2-n5
      - add 1 at n1
    until: unknown = 2
  - say:
      en: Anna reads at n2 as before. n2 and n3 answer, then n2 loses n3 and reaches n1. What does she get this time?
      de: Anna liest wie zuvor bei n2. n2 und n3 antworten, dann verliert n2 die Verbindung zu n3 und erreicht n1. Was erhält sie diesmal?
      tr: Anna önceki gibi n2’den okuyor. n2 ve n3 yanıt veriyor; sonra n2, n3’ü yitirip n1’e ulaşıyor. Bu kez ne alır?
    ask:
      form: choice
      vote: yes
      options:
        - text: {en: The new value, de: Den neuen Wert, tr: Yeni değeri}
          right: answered(n2) and read(n2) = total
          because:
            en: Three answers are enough only for a plain majority read. This read must also get the new value to a third node.
            de: Drei Antworten genügen nur beim einfachen Mehrheitslesen. Hier muss der neue Wert auch einen dritten Knoten erreichen.
            tr: Üç yanıt yalnızca sıradan çoğunluk okumasına yeter. Bu okuma, yeni değeri üçüncü bir düğüme de ulaştırmalıdır.
          world: {do: [consistency majority]}
        - text: {en: A timeout, de: Einen Timeout, tr: Zaman aşımı}
          right: failed(n2)
          because:
            en: The write-back reaches only n1 and n2, which are not a majority.
            de: Das Zurückschreiben erreicht nur n1 und n2, also keine Mehrheit.
            tr: Geri yazma yalnızca n1 ve n2’ye ulaşır; bunlar çoğunluk değildir.
      reveal:
        do: [read at n2, wait until answers(n2) = 2, cut n2-n3, heal n1-n2]
        until: value(n2) = total and settled
        say:
          en: The read saw the new value but could not store it at a majority, so it returned nothing. It gives up availability rather than let Emil contradict Anna.
          de: Der Leser sah den neuen Wert, konnte ihn aber nicht bei einer Mehrheit speichern und lieferte deshalb nichts. Er verzichtet auf Verfügbarkeit, damit Emil Anna nicht widersprechen kann.
          tr: Okuma yeni değeri gördü ama çoğunlukta saklayamadı; bu yüzden hiçbir şey döndürmedi. Emil’in Anna ile çelişmesine izin vermektense erişilebilirlikten vazgeçer.
  - say:
      en: n2–n3 heals, and Anna’s next read succeeds. Its result is now on three nodes, so every later majority includes one of them. Emil reads at n4 and gets the new value too.
      de: n2–n3 wird wiederhergestellt, und Annas nächstes Lesen gelingt. Das Ergebnis liegt nun auf drei Knoten, jede spätere Mehrheit enthält also einen davon. Emil liest bei n4 und erhält ebenfalls den neuen Wert.
      tr: n2–n3 onarılıyor ve Anna’nın sonraki okuması başarılı oluyor. Sonuç artık üç düğümde; sonraki her çoğunluk bunlardan birini içerir. Emil n4’ten okuyor ve o da yeni değeri alıyor.
    do: [heal n2-n3, read at n2, wait until answered(n2), read at n4]
    until: read(n4) = total
terms:
  - term: {en: Linearizability, de: Linearisierbarkeit, tr: Doğrusallaştırılabilirlik}
    definition:
      en: The system behaves like a single copy. In particular, once a read has returned a write, every read that starts later includes it.
      de: Das System verhält sich wie eine einzige Kopie. Hat ein Leser ein Update erhalten, erhält es insbesondere auch jeder, der später beginnt.
      tr: Sistem tek bir kopya gibi davranır. Özellikle, bir okuma bir yazmayı döndürdüyse sonra başlayan her okuma onu içerir.
  - term: {en: Write-back, de: Zurückschreiben, tr: Geri yazma}
    definition:
      en: "Read repair that the read waits for: it returns only when a majority has stored its result."
      de: "Read Repair, auf das der Leser wartet: Er antwortet erst, wenn eine Mehrheit sein Ergebnis gespeichert hat."
      tr: "Okumanın beklediği okuma onarımı: okuma ancak sonucu çoğunlukta saklanınca döner."
exam:
  question:
    en: A register has the replicas A, B and C, with R = W = 2. Give an execution that is not linearizable, and repair the algorithm. What does the repair cost?
    de: Ein Register hat die Replikate A, B und C mit R = W = 2. Gib eine Ausführung an, die nicht linearisierbar ist, und repariere den Algorithmus. Was kostet das?
    tr: Bir yazmacın A, B ve C replikaları var; R = W = 2. Doğrusallaştırılabilir olmayan bir yürütme ver ve algoritmayı düzelt. Düzeltmenin bedeli nedir?
  answer:
    en: A write has reached only A. One client reads A and B, and gets the new value. Afterwards, another reads B and C, and gets the old one. No instant for the write fits both results. To repair this, a read writes its result back and waits for a majority before returning, so every later majority contains the value. That costs a second round trip whenever the answers differ.
    de: Ein Schreibzugriff hat nur A erreicht. Ein Client liest A und B und erhält den neuen Wert. Danach liest ein anderer B und C und erhält den alten. Kein Zeitpunkt für den Schreibzugriff passt zu beiden Ergebnissen. Zur Abhilfe schreibt der Leser sein Ergebnis zurück und wartet vor der Antwort auf eine Mehrheit. So enthält jede spätere Mehrheit den Wert. Das kostet eine zweite Runde, sobald die Antworten voneinander abweichen.
    tr: Bir yazma yalnızca A’ya ulaşmıştır. Bir istemci A ve B’yi okuyup yeni değeri alır. Ardından bir başkası B ve C’yi okuyup eskisini alır. Yazma için iki sonuca da uyan bir an yoktur. Çözüm olarak okuma, sonucunu geri yazar ve dönmeden önce çoğunluğu bekler; böylece sonraki her çoğunluk değeri içerir. Bedeli, yanıtlar farklı olduğunda ikinci bir gidiş dönüştür.
reference: Attiya, Bar-Noy and Dolev, “Sharing Memory Robustly in Message-Passing Systems”, Journal of the ACM, 1995
claims:
  - id: only-majority-reads-go-back
    says:
      en: The later majority read returns less, but the later linearizable read does not.
      de: Beim Mehrheitslesen erhält der spätere Leser weniger, beim linearisierbaren Lesen nicht.
      tr: Sonraki çoğunluk okuması daha azını döndürür; sonraki doğrusallaştırılabilir okuma ise döndürmez.
    holds: (read(n2) = 1 and answered(n4) and read(n4) = 0) at reads and read(n2) = 2 and read(n4) = 2
wrong:
  - {do: [add 1 at n4, wait], fails: only-majority-reads-go-back}
