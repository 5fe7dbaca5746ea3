format: 1
id: merge-maximum
title: {en: How merge works, de: So funktioniert der Merge, tr: Birleştirme nasıl çalışır}
minutes: 5
kind: lesson
idea:
  en: "A merge takes the maximum of each entry, and the count is their sum. So entries may arrive through others, late or twice: grouping, order and repetition do not matter."
  de: "Der Merge nimmt von jedem Eintrag das Maximum, der Stand ist ihre Summe. Einträge dürfen also über andere, verspätet oder doppelt ankommen: Gruppierung, Reihenfolge und Wiederholung sind egal."
  tr: "Birleştirme her girdinin en büyüğünü alır; sayı, girdilerin toplamıdır. Girdiler başkası üzerinden, geç ya da iki kez gelebilir: gruplama, sıra ve tekrar sonucu değiştirmez."
misconception:
  en: To merge two counters, you add their counts or take the larger one.
  de: Beim Merge addiert man die Stände zweier Zähler oder nimmt den größeren.
  tr: İki sayacı birleştirmek için sayıları toplanır ya da büyük olanı alınır.
teacher:
  en: Have students write the three entries beside each dot. Adding counts, taking the larger count and overwriting entries each fail at least one question. For an advanced class, add that the states form a join-semilattice and merge is the least upper bound.
  de: "Die drei Einträge neben jeden Punkt schreiben lassen. Stände addieren, den größeren Stand nehmen und Einträge überschreiben scheitern je an mindestens einer Frage. Für Fortgeschrittene: Die Zustände bilden einen Halbverband, der Merge ist das Supremum."
  tr: "Öğrenciler her noktanın yanına üç girdiyi yazsın. Sayıları toplamak, büyük sayıyı almak ve girdilerin üzerine yazmak en az birer soruda yanlış çıkar. İleri düzey için: durumlar bir yarı kafes oluşturur, birleştirme en küçük üst sınırdır."
show: space-time
needs: {rule: pn, nodes: 3, topology: mesh, hop: 0.6 s}
vary: {first: [3, 4, 5], second: [6, 7, 8]}
steps:
  - say:
      en: Each server has a line, and time runs to the right. Each dot is an event, labelled with the server’s count. n1 gets {first} likes and sends the message m1, which has only reached n2 so far.
      de: Jeder Server hat eine Linie, die Zeit läuft nach rechts. Jeder Punkt ist ein Ereignis, beschriftet mit dem Stand des Servers. n1 bekommt {first} Likes und sendet die Nachricht m1, die bisher nur n2 erreicht hat.
      tr: Her sunucunun bir çizgisi var ve zaman sağa akıyor. Her nokta bir olaydır; yanında sunucunun sayısı yazar. {first} beğeni alan n1, m1 mesajını gönderiyor. Mesaj şimdilik yalnızca n2’ye ulaştı.
    labels: state
    do: [manual on, "n1+{first} n1>m1", m1>n2]
  - say:
      en: Each server gets more likes. We write entries in the order n1, n2, n3. So n2 now has ({first}, {second}, 0), and its count is their sum.
      de: Jeder Server bekommt weitere Likes. Wir schreiben die Einträge in der Reihenfolge n1, n2, n3. n2 hat jetzt also ({first}, {second}, 0), und sein Stand ist ihre Summe.
      tr: Her sunucu yeni beğeniler alıyor. Girdileri n1, n2, n3 sırasıyla yazıyoruz. Yani n2’de şimdi ({first}, {second}, 0) var; sayısı bunların toplamıdır.
    labels: state
    hide-status: yes
    do: ["n2+{second} n3+1 n1+2"]
  - say:
      en: A message carries all the entries that its sender had when it left. n3 has not heard from n1, but it receives m2 from n2.
      de: Eine Nachricht enthält alle Einträge, die ihr Absender beim Senden hatte. n3 hat nichts von n1 gehört, empfängt aber m2 von n2.
      tr: Mesaj, gönderildiği anda göndericide bulunan tüm girdileri taşır. n3, n1’den haber almadı, ama n2’den m2’yi alıyor.
    labels: boxes
    hide-status: yes
    do: [n2>m2 m2>n3]
    ask:
      form: number
      text:
        en: What is n3’s count after m2?
        de: Welchen Stand hat n3 nach m2?
        tr: m2’den sonra n3’ün sayısı kaçtır?
      answer: value(n3)
      reveal:
        labels: state
        say:
          en: n3 has {first} + {second} + 1, just as if m1 had come to it separately. Grouping does not matter.
          de: n3 hat {first} + {second} + 1, genau als wäre m1 getrennt angekommen. Die Gruppierung ist egal.
          tr: n3’te {first} + {second} + 1 var; m1 ayrıca gelseydi de böyle olurdu. Gruplama önemli değildir.
  - say:
      en: n1 sends m3, which reaches n3. Only then does the old message m1 arrive there.
      de: n1 sendet m3, die bei n3 ankommt. Erst danach trifft dort die alte Nachricht m1 ein.
      tr: n1 m3’ü gönderiyor ve mesaj n3’e ulaşıyor. Eski mesaj m1 oraya ancak bundan sonra varıyor.
    labels: boxes
    do: [n1>m3, m3>n3 m1>n3]
    ask:
      form: number
      text:
        en: What is n3’s count after both?
        de: Welchen Stand hat n3 nach beiden?
        tr: İkisinden sonra n3’ün sayısı kaçtır?
      answer: value(n3)
      reveal:
        labels: state
        say:
          en: "m3 raises n1’s entry, and m1 cannot lower it: ({first} + 2) + {second} + 1. Order does not matter."
          de: "m3 erhöht den Eintrag von n1, und m1 kann ihn nicht senken: ({first} + 2) + {second} + 1. Die Reihenfolge ist egal."
          tr: "m3, n1’in girdisini yükseltir; m1 onu düşüremez: ({first} + 2) + {second} + 1. Sıra önemli değildir."
  - say:
      en: m3 reaches n2 as well. By mistake, it arrives there twice.
      de: m3 erreicht auch n2. Versehentlich kommt sie dort zweimal an.
      tr: m3, n2’ye de ulaşıyor. Yanlışlıkla oraya iki kez varıyor.
    labels: boxes
    do: [m3>n2 m3>n2]
    ask:
      form: number
      text:
        en: What is n2’s count in the end?
        de: Welchen Stand hat n2 am Ende?
        tr: Sonunda n2’nin sayısı kaçtır?
      answer: value(n2)
      reveal:
        labels: state
        say:
          en: "The first copy raises n1’s entry: ({first} + 2) + {second} + 0. The second changes nothing. Repeating does not matter."
          de: "Die erste Kopie erhöht den Eintrag von n1: ({first} + 2) + {second} + 0. Die zweite ändert nichts. Wiederholen ist egal."
          tr: "İlk kopya n1’in girdisini yükseltir: ({first} + 2) + {second} + 0. İkincisi hiçbir şeyi değiştirmez. Tekrar önemli değildir."
terms:
  - term: {en: Associative, de: Assoziativ, tr: Birleşmeli}
    definition:
      en: "Grouping does not matter: merge(merge(a, b), c) = merge(a, merge(b, c))"
      de: "Die Gruppierung ist egal: merge(merge(a, b), c) = merge(a, merge(b, c))"
      tr: "Gruplama önemli değildir: merge(merge(a, b), c) = merge(a, merge(b, c))"
  - term: {en: Commutative, de: Kommutativ, tr: Değişmeli}
    definition:
      en: "Order does not matter: merge(a, b) = merge(b, a)"
      de: "Die Reihenfolge ist egal: merge(a, b) = merge(b, a)"
      tr: "Sıra önemli değildir: merge(a, b) = merge(b, a)"
  - term: {en: Idempotent, de: Idempotent, tr: İdempotent}
    definition:
      en: "Repeating does not matter: merge(a, a) = a"
      de: "Wiederholen ist egal: merge(a, a) = a"
      tr: "Tekrar önemli değildir: merge(a, a) = a"
  - term: {en: PN-counter, de: PN-Zähler, tr: PN sayacı}
    definition:
      en: "A pair of grow-only counters: P counts the likes, and N those that are taken back. The count is P − N."
      de: "Ein Paar aus Zählern, die nur wachsen: P zählt die Likes, N die zurückgenommenen. Der Stand ist P − N."
      tr: "Yalnızca artan iki sayaç: P beğenileri, N geri alınanları sayar. Sayı P − N olur."
exam:
  question:
    en: Suppose that a CRDT’s replicas send each other their whole state. Which properties must the merge have, and why? Does addition qualify?
    de: Angenommen, die Replikate eines CRDT senden einander ihren ganzen Zustand. Welche Eigenschaften braucht der Merge, und warum? Eignet sich die Addition?
    tr: Bir CRDT’nin replikaları birbirine tüm durumlarını gönderiyor olsun. Birleştirme hangi özellikleri taşımalıdır, neden? Toplama uygun mudur?
  answer:
    en: It must be idempotent, commutative and associative, because a replica’s entries can arrive repeatedly, in any order, or already merged with others. Replicas that have heard of the same updates then agree. Addition does not qualify, because it is not idempotent.
    de: Er muss idempotent, kommutativ und assoziativ sein, weil die Einträge eines Replikats mehrfach, in beliebiger Reihenfolge oder bereits zusammengeführt ankommen können. Replikate, die dieselben Updates kennen, stimmen dann überein. Die Addition eignet sich nicht, weil sie nicht idempotent ist.
    tr: İdempotent, değişmeli ve birleşmeli olmalıdır; çünkü bir replikanın girdileri tekrar tekrar, herhangi bir sırada ya da önceden birleşmiş olarak gelebilir. Böylece aynı güncellemeleri duyan replikalar aynı olur. Toplama idempotent olmadığı için uygun değildir.
reference: Shapiro, Preguiça, Baquero and Zawirski, “Conflict-free Replicated Data Types”, SSS 2011
claims:
  - id: nothing-lost
    says:
      en: n3 ends up counting every like exactly once.
      de: Am Ende zählt n3 jedes Like genau einmal.
      tr: Sonunda n3 her beğeniyi tam bir kez sayar.
    holds: value(n3) = total
wrong:
  - {rule: versioned, fails: nothing-lost}
