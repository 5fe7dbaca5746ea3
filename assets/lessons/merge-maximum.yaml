format: 1
id: merge-maximum
title: {en: How merge works, de: So funktioniert der Merge, tr: Birleştirme nasıl çalışır}
minutes: 5
kind: lesson
idea:
  en: Merge takes the maximum of each entry. It is idempotent, commutative and associative, so duplicates, order and grouping do not matter.
  de: Der Merge nimmt von jedem Eintrag das Maximum. Er ist idempotent, kommutativ und assoziativ. Duplikate, Reihenfolge und Gruppierung spielen daher keine Rolle.
  tr: Birleştirme her girdinin en büyüğünü alır. İdempotent, değişmeli ve birleşmeli olduğu için tekrarlar, sıra ve gruplama sonucu değiştirmez.
misconception:
  en: To merge two counters, you add their values or take the larger one.
  de: Beim Merge addiert man die Werte zweier Zähler oder nimmt den größeren.
  tr: İki sayacı birleştirmek için değerleri toplanır ya da büyük olanı alınır.
teacher:
  en: Have students merge the rows of the table by hand. Adding the values counts shared updates twice, and taking the larger value loses n3’s update. For an advanced class, add that the states form a join-semilattice and merge is the least upper bound.
  de: "Die Tabellenzeilen von Hand zusammenführen lassen. Addieren zählt gemeinsame Updates doppelt, der größere Wert verliert das Update von n3. Für Fortgeschrittene: Die Zustände bilden einen Halbverband, der Merge ist das Supremum."
  tr: "Öğrenciler tablonun satırlarını elle birleştirsin. Değerleri toplamak ortak güncellemeleri iki kez sayar; büyük değeri almak n3’ün güncellemesini kaybeder. İleri düzey için: durumlar bir yarı kafes oluşturur, birleştirme en küçük üst sınırdır."
show: entries
needs: {rule: pn, nodes: 3, topology: mesh, hop: 1.2 s}
vary: {first: [2, 3], more: [2, 4, 6]}
steps:
  - say:
      en: Each row of the table is one node’s state. It has an entry for every node that has made updates. The entries add up to the counter’s value.
      de: Jede Tabellenzeile ist der Zustand eines Knotens. Er hat einen Eintrag für jeden Knoten, der Updates ausgeführt hat. Die Summe der Einträge ist der Zählerwert.
      tr: Tablonun her satırı bir düğümün durumudur. Güncelleme yapmış her düğüm için bir girdi içerir. Girdilerin toplamı sayacın değeridir.
    highlight: [n1, n2]
    do: ["together n1 +{first}, n2 +1"]
    until: total > 0 and settled
  - say:
      en: n3 is now isolated. n1 adds {more} and n3 adds 1. Each node updates only its own entry. Compare the rows.
      de: n3 ist jetzt isoliert. n1 addiert {more} und n3 addiert 1. Jeder Knoten erhöht nur seinen eigenen Eintrag. Vergleiche die Zeilen.
      tr: n3 artık yalıtılmış durumda. n1 {more}, n3 ise 1 ekliyor. Her düğüm yalnızca kendi girdisini artırır. Satırları karşılaştır.
    highlight: [n1, n3]
    do: [isolate n3, "together n1 +{more}, n3 +1"]
    until: clicks(n3) > 0 and settled
  - say:
      en: What value will n3 show after its links are healed?
      de: Welchen Wert zeigt n3, wenn seine Verbindungen wiederhergestellt sind?
      tr: Bağlantıları onarılınca n3 hangi değeri gösterir?
    highlight: [n1, n3]
    ask:
      form: number
      answer: value(n3)
      reveal:
        do: [heal everything]
        until: groups = 1 and settled
        say:
          en: Each node kept the largest number in each column. An entry has one writer and only grows, so the largest copy includes all earlier ones. This is called the pointwise maximum.
          de: Jeder Knoten hat die größte Zahl jeder Spalte behalten. Ein Eintrag hat nur einen Schreiber und wächst nur. Die größte Kopie enthält also alle früheren. Das nennt man das elementweise Maximum.
          tr: Her düğüm her sütundaki en büyük sayıyı tuttu. Girdinin tek yazarı vardır ve girdi yalnızca büyür; en büyük kopya öncekileri içerir. Buna eleman bazında maksimum denir.
  - say:
      en: "n2 will raise its entry from 1 to 2. n3 will receive it twice: directly and through n1."
      de: "n2 erhöht gleich seinen Eintrag von 1 auf 2. n3 erhält ihn zweimal: direkt und über n1."
      tr: "n2 girdisini 1’den 2’ye çıkaracak. n3 bunu iki kez alacak: doğrudan ve n1 üzerinden."
    highlight: [n2]
    ask:
      form: number
      text:
        en: What value will n3 show then?
        de: Welchen Wert zeigt n3 dann?
        tr: n3 o zaman hangi değeri gösterir?
      answer: value(n3)
      reveal:
        do: [add 1 at n2]
        until: clicks(n2) = 2 and settled
        say:
          en: The first copy gave max(1, 2) = 2. The second gave max(2, 2) = 2 and changed nothing. Such a merge is called idempotent. Addition would have counted the duplicate.
          de: Die erste Kopie ergab max(1, 2) = 2. Die zweite ergab max(2, 2) = 2 und änderte nichts. Ein solcher Merge heißt idempotent. Eine Addition hätte das Duplikat mitgezählt.
          tr: İlk kopya max(1, 2) = 2 verdi. İkincisi max(2, 2) = 2 verdi ve hiçbir şeyi değiştirmedi. Böyle bir birleştirmeye idempotent denir. Toplama, tekrarı da sayardı.
  - say:
      en: n1 and n3 each add 1 concurrently. Each applies its own update first, yet their rows end up equal. A merge in which order does not matter is called commutative.
      de: n1 und n3 addieren nebenläufig je 1. Jeder wendet sein eigenes Update zuerst an, trotzdem sind ihre Zeilen am Ende gleich. Ein Merge, bei dem die Reihenfolge egal ist, heißt kommutativ.
      tr: n1 ve n3 eşzamanlı olarak 1 ekliyor. Her biri önce kendi güncellemesini uyguluyor, yine de satırları eşitleniyor. Sıranın önemli olmadığı birleştirmeye değişmeli denir.
    highlight: [n1, n3]
    do: ["together n1 +1, n3 +1"]
    until: clicks(n3) = 2 and settled
  - say:
      en: n3 is isolated while n1 and n2 each add 1. It then receives their updates already merged, and reaches the same state. A merge in which grouping does not matter is called associative.
      de: n3 ist isoliert, während n1 und n2 je 1 addieren. Dann erhält er ihre Updates bereits zusammengeführt und erreicht denselben Zustand. Ein Merge, bei dem die Gruppierung egal ist, heißt assoziativ.
      tr: n1 ve n2 birer eklerken n3 yalıtılmış durumda. Sonra güncellemeleri birleştirilmiş olarak alıyor ve aynı duruma ulaşıyor. Gruplamanın önemli olmadığı birleştirmeye birleşmeli denir.
    highlight: [n1, n2]
    do: [isolate n3, "together n1 +1, n2 +1", wait, heal everything]
    until: groups = 1 and settled
terms:
  - term: {en: Idempotent, de: Idempotent, tr: İdempotent}
    definition: {en: "merge(a, a) = a", de: "merge(a, a) = a", tr: "merge(a, a) = a"}
  - term: {en: Commutative, de: Kommutativ, tr: Değişmeli}
    definition: {en: "merge(a, b) = merge(b, a)", de: "merge(a, b) = merge(b, a)", tr: "merge(a, b) = merge(b, a)"}
  - term: {en: Associative, de: Assoziativ, tr: Birleşmeli}
    definition:
      en: merge(merge(a, b), c) = merge(a, merge(b, c))
      de: merge(merge(a, b), c) = merge(a, merge(b, c))
      tr: merge(merge(a, b), c) = merge(a, merge(b, c))
  - term: {en: Strong eventual consistency, de: Strong Eventual Consistency, tr: Güçlü nihai tutarlılık}
    definition:
      en: Every update eventually reaches every non-faulty replica, and replicas that have applied the same updates have the same state.
      de: Jedes Update erreicht irgendwann jedes fehlerfreie Replikat, und Replikate mit denselben Updates haben denselben Zustand.
      tr: Her güncelleme sonunda her sağlam replikaya ulaşır ve aynı güncellemeleri uygulayan replikalar aynı durumdadır.
exam:
  question:
    en: Which properties must the merge function of a state-based CRDT have, and why? Does addition qualify?
    de: Welche Eigenschaften braucht die Merge-Funktion eines zustandsbasierten CRDT, und warum? Eignet sich die Addition?
    tr: Durum tabanlı bir CRDT’nin birleştirme işlevi hangi özellikleri taşımalıdır, neden? Toplama uygun mudur?
  answer:
    en: It must be idempotent, commutative and associative, because states can arrive repeatedly, in any order, or already merged with others. If updates only make the state grow and eventually reach every replica, this gives strong eventual consistency. Addition does not qualify, because it is not idempotent.
    de: Sie muss idempotent, kommutativ und assoziativ sein, weil Zustände mehrfach, in beliebiger Reihenfolge oder bereits zusammengeführt ankommen. Lassen Updates den Zustand nur wachsen und erreichen sie jedes Replikat, folgt Strong Eventual Consistency. Die Addition eignet sich nicht, weil sie nicht idempotent ist.
    tr: İdempotent, değişmeli ve birleşmeli olmalıdır; çünkü durumlar tekrar tekrar, herhangi bir sırada ya da önceden birleşmiş olarak gelebilir. Güncellemeler durumu yalnızca büyütüyor ve sonunda her replikaya ulaşıyorsa güçlü nihai tutarlılık sağlanır. Toplama idempotent olmadığı için uygun değildir.
reference: Shapiro, Preguiça, Baquero and Zawirski, “Conflict-free Replicated Data Types”, SSS 2011
claims:
  - id: nothing-lost
    says:
      en: Every node ends up with every update.
      de: Am Ende hat jeder Knoten alle Updates.
      tr: Sonunda her düğümde tüm güncellemeler bulunur.
    holds: value(every) = total and lost = 0
wrong:
  - {rule: versioned, fails: nothing-lost}
