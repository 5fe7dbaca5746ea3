format: 1
id: version-vectors
title: {en: Version vectors, de: Versionsvektoren, tr: Sürüm vektörleri}
minutes: 5
kind: lesson
idea:
  en: Version vectors show whether one write has seen another or both are concurrent. A multi-value register keeps all concurrent writes, so none is lost, and it needs no clocks.
  de: Versionsvektoren zeigen, ob ein Schreibzugriff einen anderen kannte oder beide nebenläufig sind. Ein Multi-Value-Register behält alle nebenläufigen Werte, verliert also keinen und braucht keine Uhren.
  tr: Sürüm vektörleri, bir yazmanın diğerini gördüğünü ya da ikisinin eşzamanlı olduğunu gösterir. Çok değerli yazmaç tüm eşzamanlı yazmaları tutar; hiçbirini kaybetmez ve saate ihtiyaç duymaz.
misconception:
  en: Of two different versions, one is always the newer.
  de: Von zwei verschiedenen Versionen ist immer eine die neuere.
  tr: İki farklı sürümden biri her zaman daha yenidir.
teacher:
  en: Write pairs of vectors on the board and have the class compare them. Neither the sum nor the first entry decides. The merge is the same maximum as in the PN-counter. Ask what a vector costs when there are many writers.
  de: Paare von Vektoren an die Tafel schreiben und vergleichen lassen. Weder die Summe noch der erste Eintrag entscheidet. Der Merge ist dasselbe Maximum wie beim PN-Zähler. Fragen, was ein Vektor bei vielen Schreibern kostet.
  tr: Tahtaya vektör çiftleri yazın ve sınıfa karşılaştırtın. Ne toplam ne de ilk girdi belirleyicidir. Birleştirme, PN sayacındaki maksimumla aynıdır. Çok sayıda yazan varken vektörün maliyetini sorun.
needs: {rule: siblings, nodes: 3, topology: mesh, hop: 1.2 s}
steps:
  - say:
      en: Instead of a timestamp, each cart has a version vector. It counts the writes at n1, n2 and n3 that the cart has seen. Adding bread at n1 gives (1, 0, 0).
      de: Statt eines Zeitstempels hat jeder Warenkorb einen Versionsvektor. Er zählt die Schreibzugriffe bei n1, n2 und n3, die der Korb kennt. Brot bei n1 hinzuzufügen ergibt (1, 0, 0).
      tr: Her sepetin zaman damgası yerine bir sürüm vektörü var. Vektör, sepetin gördüğü n1, n2 ve n3 yazmalarını sayar. n1’de ekmek eklemek (1, 0, 0) verir.
    do: [add bread at n1]
    until: has(every, bread)
  - say:
      en: Removing the bread at n2 gives (1, 1, 0). No entry is smaller than in (1, 0, 0), so the new vector dominates the old one. A node discards only dominated carts.
      de: Das Brot bei n2 zu entfernen ergibt (1, 1, 0). Kein Eintrag ist kleiner als in (1, 0, 0), also dominiert der neue Vektor den alten. Ein Knoten verwirft nur dominierte Körbe.
      tr: Ekmeği n2’de çıkarmak (1, 1, 0) verir. Hiçbir girdi (1, 0, 0)’dakinden küçük değil; yani yeni vektör eskisine baskındır. Düğüm bir sepeti ancak başkası ona baskınsa atar.
    do: [remove bread at n2]
    until: cart(every) = empty
  - say:
      en: n1 is cut off. Eggs are added at n2, giving (1, 2, 0). Then milk is added at n1, giving (2, 1, 0). Which cart is kept when the partition heals?
      de: n1 ist abgeschnitten. Bei n2 kommen Eier hinzu, das ergibt (1, 2, 0). Dann kommt bei n1 Milch hinzu, das ergibt (2, 1, 0). Welcher Korb bleibt nach der Partition erhalten?
      tr: "n1’in bağlantısı kesik. n2’de yumurta ekleniyor: (1, 2, 0). Sonra n1’de süt ekleniyor: (2, 1, 0). Bölünme onarılınca hangi sepet tutulur?"
    do: [isolate n1, add eggs at n2, wait, add milk at n1]
    until: has(n3, eggs) and has(n1, milk)
    ask:
      form: choice
      vote: yes
      options:
        - text: {en: "Only (2, 1, 0)", de: "Nur (2, 1, 0)", tr: "Yalnızca (2, 1, 0)"}
          right: cart(every) = items(milk)
          because:
            en: Its second entry is smaller, so it has not seen the eggs. Being later counts only under last writer wins.
            de: Sein zweiter Eintrag ist kleiner, er kennt die Eier also nicht. Später zu sein zählt nur bei Last Writer Wins.
            tr: İkinci girdisi daha küçük; yani yumurtayı görmedi. Sonra gelmek yalnızca son yazan kazanır kuralında önemlidir.
          world: {rule: lww}
        - text: {en: "Only (1, 2, 0)", de: "Nur (1, 2, 0)", tr: "Yalnızca (1, 2, 0)"}
          right: cart(every) = items(eggs)
          because:
            en: Its first entry is smaller, so it has not seen the milk. It would remain alone only if n1 lost its state.
            de: Sein erster Eintrag ist kleiner, er kennt die Milch also nicht. Allein bliebe er nur, wenn n1 seinen Zustand verlöre.
            tr: İlk girdisi daha küçük; yani sütü görmedi. Ancak n1 durumunu yitirseydi tek başına kalırdı.
          world: {do: [crash n1, restart n1]}
        - text: {en: Both, de: Beide, tr: İkisi de}
          right: siblings(every) = 2
          because:
            en: Each vector is greater in one entry, so neither dominates.
            de: Jeder Vektor ist in einem Eintrag größer, also dominiert keiner.
            tr: Her vektör bir girdide daha büyük; hiçbiri baskın değil.
      reveal:
        do: [heal everything, wait, remember merged]
        say:
          en: Neither vector dominates, so the writes are concurrent. Each node keeps both carts as siblings and shows their union. This is called a multi-value register.
          de: Kein Vektor dominiert, die Schreibzugriffe sind also nebenläufig. Jeder Knoten behält beide Körbe als Siblings und zeigt ihre Vereinigung. Das nennt man ein Multi-Value-Register.
          tr: Hiçbir vektör baskın değil; yani yazmalar eşzamanlı. Her düğüm iki sepeti de kardeş olarak tutar ve birleşimlerini gösterir. Buna çok değerli yazmaç denir.
  - say:
      en: Bread is about to be added at n3. This write has seen both siblings, (2, 1, 0) and (1, 2, 0). What is the first entry of its vector?
      de: Gleich kommt bei n3 Brot hinzu. Dieser Schreibzugriff kennt beide Siblings, (2, 1, 0) und (1, 2, 0). Wie lautet der erste Eintrag seines Vektors?
      tr: "Birazdan n3’te ekmek eklenecek. Bu yazma iki kardeşi de gördü: (2, 1, 0) ve (1, 2, 0). Vektörünün ilk girdisi kaçtır?"
    ask:
      form: number
      answer: seen(n3, n1)
      reveal:
        do: [add bread at n3]
        until: has(every, bread)
        say:
          en: "To merge vectors, take the maximum of each entry: (2, 2, 0). n3 then counts its own write: (2, 2, 1). That dominates both siblings, so one cart remains."
          de: "Vektoren führt man mit dem Maximum je Eintrag zusammen: (2, 2, 0). Dann zählt n3 seinen eigenen Schreibzugriff: (2, 2, 1). Das dominiert beide Siblings, also bleibt ein Korb."
          tr: "Vektörleri birleştirmek için her girdinin maksimumu alınır: (2, 2, 0). Sonra n3 kendi yazmasını sayar: (2, 2, 1). Bu, iki kardeşe de baskındır; tek sepet kalır."
terms:
  - term: {en: Version vector, de: Versionsvektor, tr: Sürüm vektörü}
    definition:
      en: One count per replica of the writes that a state has seen. A vector dominates a different one if none of its entries is smaller.
      de: Je Replikat die Zahl der Schreibzugriffe, die ein Zustand kennt. Ein Vektor dominiert einen anderen, wenn keiner seiner Einträge kleiner ist.
      tr: Bir durumun gördüğü yazmaların replika başına sayısı. Hiçbir girdisi daha küçük olmayan vektör diğerine baskındır.
  - term: {en: Siblings, de: Siblings, tr: Kardeşler}
    definition:
      en: Concurrent versions of a value that are kept side by side.
      de: Nebenläufige Versionen eines Werts, die nebeneinander erhalten bleiben.
      tr: Bir değerin yan yana tutulan eşzamanlı sürümleri.
  - term: {en: Multi-value register, de: Multi-Value-Register, tr: Çok değerli yazmaç}
    definition:
      en: A register that returns all siblings. The application resolves them, and its next write replaces them.
      de: Ein Register, das alle Siblings liefert. Die Anwendung löst den Konflikt, und ihr nächster Schreibzugriff ersetzt sie.
      tr: Tüm kardeşleri döndüren yazmaç. Çakışmayı uygulama çözer; sonraki yazması kardeşlerin yerini alır.
exam:
  question:
    en: A multi-value register receives x with vector (3, 0, 1), y with (2, 2, 1) and z with (2, 0, 1). What does a read return, and what is the merged vector? What would last writer wins return?
    de: Ein Multi-Value-Register erhält x mit dem Vektor (3, 0, 1), y mit (2, 2, 1) und z mit (2, 0, 1). Was liefert das Lesen, und wie lautet der zusammengeführte Vektor? Was lieferte Last Writer Wins?
    tr: Çok değerli bir yazmaca (3, 0, 1) vektörlü x, (2, 2, 1) vektörlü y ve (2, 0, 1) vektörlü z geliyor. Okuma ne döndürür, birleşik vektör nedir? Son yazan kazanır kuralı ne döndürürdü?
  answer:
    en: z is dominated and is discarded. x and y are concurrent, because 3 > 2 but 0 < 2, so a read returns both. The merged vector is the maximum of each entry, (3, 2, 1). Last writer wins would return only the value with the greatest timestamp.
    de: z wird dominiert und verworfen. x und y sind nebenläufig, denn 3 > 2, aber 0 < 2. Das Lesen liefert also beide. Der zusammengeführte Vektor ist das Maximum je Eintrag, (3, 2, 1). Last Writer Wins lieferte nur den Wert mit dem größten Zeitstempel.
    tr: "Diğerleri z’ye baskındır; z atılır. 3 > 2 ama 0 < 2 olduğundan x ile y eşzamanlıdır; okuma ikisini de döndürür. Birleşik vektör her girdinin maksimumudur: (3, 2, 1). Son yazan kazanır kuralı yalnızca zaman damgası en büyük değeri döndürürdü."
reference: "DeCandia et al., “Dynamo: Amazon’s Highly Available Key-value Store”, SOSP, 2007, section 4.4"
claims:
  - id: conflict-kept
    says:
      en: Both concurrent carts are kept until a write replaces them.
      de: Beide nebenläufigen Körbe bleiben, bis ein Schreibzugriff sie ersetzt.
      tr: Eşzamanlı iki sepet de bir yazma yerlerini alana dek tutulur.
    holds: (siblings(every) = 2) at merged and siblings(every) = 1 and cart(every) = expected
wrong:
  - {rule: lww, fails: conflict-kept}
