format: 1
id: overtaken
title: {en: "Does the order matter?", de: "Kommt es auf die Reihenfolge an?", tr: "Sıra önemli mi?"}
minutes: 7
kind: lesson
idea:
  en: A counter converges in any order, but the order decides what is seen on the way. FIFO order buffers an operation until its author’s earlier ones have been delivered.
  de: Ein Zähler konvergiert in jeder Reihenfolge, doch sie bestimmt, was unterwegs zu sehen ist. Die FIFO-Ordnung puffert eine Operation, bis die früheren ihres Urhebers zugestellt sind.
  tr: Sayaç her sırada yakınsar, ama yolda ne görüleceğini sıra belirler. FIFO sırası bir işlemi, onu yapanın önceki işlemleri teslim edilene dek arabellekte tutar.
misconception:
  en: An operation is delivered as soon as it arrives.
  de: Eine Operation wird zugestellt, sobald sie ankommt.
  tr: Bir işlem ulaşır ulaşmaz teslim edilir.
teacher:
  en: "Keep three places apart: a message waits on a link, an operation that has arrived may be buffered in the node, and only a delivered one changes the value. Ask what the bank might do on seeing the overdraft."
  de: "Drei Orte unterscheiden: Eine Nachricht wartet auf einer Verbindung, eine angekommene Operation liegt vielleicht im Puffer, und erst eine zugestellte ändert den Wert. Fragen, was die Bank bei der Überziehung tun könnte."
  tr: "Üç yeri ayırın: mesaj bağlantıda bekler, ulaşan işlem düğümün arabelleğinde durabilir, değeri ise yalnızca teslim edilen işlem değiştirir. Eksi bakiyeyi gören bankanın ne yapabileceğini sorun."
needs: {rule: operations, delivery: arrival, nodes: 3, topology: mesh, hop: 0.6 s}
vary:
  deposit: [10, 12, 15]
  withdrawal: [6, 7, 8]
steps:
  - say:
      en: The counter is a bank balance, and nodes apply whatever arrives. At n1, Anna deposits {deposit} (m1) and then withdraws {withdrawal} (m2). On the way to n3, m2 overtakes m1. What will n3 show when m2 arrives?
      de: Der Zähler ist ein Kontostand, und die Knoten wenden an, was ankommt. Bei n1 zahlt Anna {deposit} ein (m1) und hebt {withdrawal} ab (m2). Unterwegs zu n3 überholt m2 die Nachricht m1. Was zeigt n3, wenn m2 ankommt?
      tr: Sayaç bir hesap bakiyesi; düğümler ulaşan her şeyi uygular. Anna n1’de {deposit} yatırır (m1), sonra {withdrawal} çeker (m2). n3’e giderken m2, m1’i geçer. m2 ulaşınca n3 ne gösterecek?
    do: [manual on, "n1+{deposit}>m1", m1>n2, "n1-{withdrawal}>m2", m2>n2]
    ask:
      form: number
      answer: value(n3)
      reveal:
        do: [m2>n3, remember overtaken]
        say:
          en: n3 shows an overdraft that Anna never had. Nothing was lost or duplicated, so exactly-once delivery would not have prevented it.
          de: n3 zeigt eine Überziehung, die Anna nie hatte. Nichts ging verloren oder kam doppelt an, also hätte Genau-einmal-Zustellung das nicht verhindert.
          tr: n3, Anna’nın hiç düşmediği bir eksi bakiye gösteriyor. Hiçbir şey kaybolmadı ya da kopyalanmadı; yani tam bir kez teslim bunu önlemezdi.
  - say:
      en: "Now m1 arrives, and all nodes agree, because additions commute. But n3 may already have charged an overdraft fee. The repair is to separate two steps: an operation arrives, and the node later delivers it, which means applying it."
      de: "Jetzt kommt m1 an, und alle stimmen überein, denn Additionen kommutieren. Doch n3 hat vielleicht schon Überziehungszinsen berechnet. Die Abhilfe trennt zwei Schritte: Eine Operation kommt an, und später stellt der Knoten sie zu, wendet sie also an."
      tr: "Şimdi m1 ulaşır ve tüm düğümler uzlaşır, çünkü toplama değişmelidir. Ama n3 çoktan eksi bakiye ücreti kesmiş olabilir. Çözüm iki adımı ayırmaktır: işlem ulaşır, düğüm onu daha sonra teslim eder, yani uygular."
    do: [m1>n3]
  - say:
      en: We start over in FIFO order. A node’s vector D counts delivered operations by author. An author s raises its own entry and sends the vector along as V. A receiver delivers the operation when V[s] = D[s] + 1.
      de: Wir beginnen neu in FIFO-Ordnung. Der Vektor D eines Knotens zählt zugestellte Operationen je Urheber. Ein Urheber s erhöht seinen Eintrag und sendet den Vektor als V mit. Ein Empfänger stellt zu, wenn V[s] = D[s] + 1.
      tr: FIFO sırasıyla baştan başlıyoruz. Bir düğümün D vektörü, teslim edilen işlemleri yapan düğüme göre sayar. İşlemi yapan s, kendi girdisini artırır ve vektörü V olarak gönderir. Alıcı, V[s] = D[s] + 1 olunca işlemi teslim eder.
    do: [start over with operations fifo, "n1+{deposit}>m1", m1>n2, "n1-{withdrawal}>m2", m2>n2]
  - say:
      en: Again, n1’s withdrawal m2 reaches n3 first. It carries V = (2, 0, 0), and n3 has D = (0, 0, 0). What does n3 do?
      de: Wieder erreicht die Abhebung m2 von n1 den Knoten n3 zuerst. Sie trägt V = (2, 0, 0), und n3 hat D = (0, 0, 0). Was tut n3?
      tr: n1’in para çekme işlemi m2, n3’e yine önce ulaşıyor. V = (2, 0, 0) taşıyor; n3’te ise D = (0, 0, 0). n3 ne yapar?
    ask:
      form: choice
      vote: yes
      options:
        - text: {en: It delivers m2, de: Er stellt m2 zu, tr: m2’yi teslim eder}
          right: value(n3) != value(n3) at before
          because:
            en: This holds only if m2 is n1’s next operation, so n3 must have delivered m1.
            de: Das gilt nur, wenn m2 die nächste Operation von n1 ist; n3 muss also m1 zugestellt haben.
            tr: Bu, ancak m2, n1’in sıradaki işlemiyse geçerlidir; yani n3, m1’i teslim etmiş olmalıdır.
          world: {do: [m1>n3]}
        - text: {en: It buffers m2, de: Er puffert m2, tr: m2’yi arabelleğe alır}
          right: buffered(n3) > 0
          because:
            en: m2 is n1’s operation number 2, and n3 still lacks number 1.
            de: m2 ist Operation Nummer 2 von n1, und n3 fehlt noch Nummer 1.
            tr: m2, n1’in 2 numaralı işlemidir; n3’te 1 numara hâlâ eksik.
        - text: {en: It discards m2, de: Er verwirft m2, tr: m2’yi atar}
          right: value(n3) = value(n3) at before and buffered(n3) = 0
          because:
            en: "A node discards only a duplicate: an operation that it has already delivered or buffered."
            de: "Ein Knoten verwirft nur ein Duplikat: eine Operation, die er schon zugestellt oder gepuffert hat."
            tr: "Düğüm yalnızca kopyayı atar: zaten teslim ettiği ya da arabelleğe aldığı bir işlemi."
          world: {do: [m1>n3, duplicate m2 to n3, m2>n3]}
      reveal:
        do: [remember before, m2>n3]
        say:
          en: n3 expects n1’s number 1, so number 2 stays in the buffer on its card. It has arrived, but is not delivered. The balance is out of date, but Anna really had it.
          de: n3 erwartet Nummer 1 von n1, also bleibt Nummer 2 im Puffer auf seiner Karte. Sie ist angekommen, aber nicht zugestellt. Der Kontostand ist veraltet, doch Anna hatte ihn wirklich.
          tr: n3, n1’in 1 numarasını bekliyor; bu yüzden 2 numara kartındaki arabellekte kalır. Ulaştı, ama teslim edilmedi. Bakiye eski, ama Anna’nın gerçekten sahip olduğu bir bakiye.
  - say:
      en: Anna deposits 5 (m3) and withdraws 3 (m4). m4 reaches n3 early too. After each delivery, a node checks its buffer again. What will n3 show when only m1 arrives?
      de: Anna zahlt 5 ein (m3) und hebt 3 ab (m4). Auch m4 erreicht n3 zu früh. Nach jeder Zustellung prüft ein Knoten seinen Puffer erneut. Was zeigt n3, wenn nur m1 ankommt?
      tr: Anna 5 yatırır (m3) ve 3 çeker (m4). m4 de n3’e erken ulaşır. Düğüm her teslimden sonra arabelleğini yeniden denetler. Yalnızca m1 ulaşınca n3 ne gösterecek?
    do: [n1+5>m3, m3>n2, n1-3>m4, m4>n2 m4>n3]
    ask:
      form: number
      answer: value(n3)
      reveal:
        do: [m1>n3]
        say:
          en: n3 delivers m1, and then m2 from its buffer. Now D = (2, 0, 0). m4 carries (4, 0, 0), so it stays buffered.
          de: n3 stellt m1 zu und danach m2 aus dem Puffer. Nun ist D = (2, 0, 0). m4 trägt (4, 0, 0) und bleibt daher gepuffert.
          tr: n3 önce m1’i, sonra arabelleğindeki m2’yi teslim eder. Artık D = (2, 0, 0). m4, (4, 0, 0) taşıdığı için arabellekte kalır.
  - say:
      en: "You are the network: a message arrives when you click it. Empty n3’s buffer."
      de: "Du bist das Netz: Eine Nachricht kommt an, wenn du sie anklickst. Leere den Puffer von n3."
      tr: "Ağ sensin: bir mesaj, sen tıklayınca ulaşır. n3’ün arabelleğini boşalt."
    unlock: [messages]
    turn:
      goal: buffered(n3) = 0 and value(n3) > 0
      hints:
        - en: Compare n3’s vector with that of its buffered operation.
          de: Vergleiche den Vektor von n3 mit dem seiner gepufferten Operation.
          tr: n3’ün vektörünü arabelleğindeki işlemin vektörüyle karşılaştır.
        - en: n3 needs n1’s operation number 3.
          de: n3 braucht Operation Nummer 3 von n1.
          tr: n3’e n1’in 3 numaralı işlemi gerekiyor.
        - en: Click m3 on the link from n1 to n3.
          de: Klicke m3 auf der Verbindung von n1 nach n3 an.
          tr: n1’den n3’e giden bağlantıdaki m3’e tıkla.
      solution: m3>n3
terms:
  - term: {en: Delivery, de: Zustellung, tr: Teslim}
    definition:
      en: The step in which a node applies an operation. Between arrival and delivery, the operation is buffered.
      de: Der Schritt, in dem ein Knoten eine Operation anwendet. Zwischen Ankunft und Zustellung ist sie gepuffert.
      tr: Düğümün bir işlemi uyguladığı adım. İşlem, varış ile teslim arasında arabellekte durur.
  - term: {en: FIFO order, de: FIFO-Ordnung, tr: FIFO sırası}
    definition:
      en: "First in, first out: each author’s operations are delivered in the order made. An operation by s is discarded if V[s] ≤ D[s], delivered if V[s] = D[s] + 1, and otherwise buffered."
      de: "First in, first out: Die Operationen jedes Urhebers werden in ihrer Reihenfolge zugestellt. Eine Operation von s wird bei V[s] ≤ D[s] verworfen, bei V[s] = D[s] + 1 zugestellt und sonst gepuffert."
      tr: "İlk giren ilk çıkar: her düğümün işlemleri yapıldıkları sırayla teslim edilir. s’nin işlemi V[s] ≤ D[s] ise atılır, V[s] = D[s] + 1 ise teslim edilir, yoksa arabelleğe alınır."
exam:
  question:
    en: In FIFO order, n3 has D = (2, 0, 0). Operations by n1 arrive with (4, 0, 0), then (2, 0, 0), then (3, 0, 0). What happens to each, and what is D afterwards?
    de: In FIFO-Ordnung hat n3 D = (2, 0, 0). Operationen von n1 kommen mit (4, 0, 0), dann (2, 0, 0), dann (3, 0, 0) an. Was geschieht mit jeder, und wie lautet D danach?
    tr: FIFO sırasında n3’te D = (2, 0, 0). n1’in işlemleri sırayla (4, 0, 0), (2, 0, 0) ve (3, 0, 0) ile ulaşıyor. Her birine ne olur ve sonunda D nedir?
  answer:
    en: The first is buffered, because number 3 is missing. The second is a duplicate, and is discarded. The third is delivered, which releases the first. D is then (4, 0, 0).
    de: Die erste wird gepuffert, denn Nummer 3 fehlt. Die zweite ist ein Duplikat und wird verworfen. Die dritte wird zugestellt und gibt die erste frei. Danach ist D = (4, 0, 0).
    tr: İlki arabelleğe alınır, çünkü 3 numara eksiktir. İkincisi kopyadır ve atılır. Üçüncüsü teslim edilir ve ilkini serbest bırakır. Sonunda D = (4, 0, 0) olur.
reference: Cachin, Guerraoui and Rodrigues, “Introduction to Reliable and Secure Distributed Programming”, 2011, chapter 3
claims:
  - id: overdraft
    says:
      en: In arrival order, n3 showed an overdraft that never existed.
      de: In Ankunftsreihenfolge zeigte n3 eine Überziehung, die es nie gab.
      tr: Varış sırasında n3 hiç var olmamış bir eksi bakiye gösterdi.
    holds: value(n3) at overtaken < 0
wrong:
  - {delivery: fifo, fails: overdraft}
