format: 1
id: when-to-stop
title: {en: When a rumour dies, de: Wenn ein Gerücht versiegt, tr: Söylenti sönünce}
minutes: 4
kind: lesson
idea:
  en: Nodes that stop pushing save messages, but the rumour can die before it has reached everybody. Pull repairs the rest.
  de: Knoten, die mit Push aufhören, sparen Nachrichten. Das Gerücht kann aber versiegen, bevor es alle erreicht hat. Pull repariert den Rest.
  tr: Göndermeyi bırakan düğümler mesajdan tasarruf eder, ama söylenti herkese ulaşmadan sönebilir. Kalanları pull onarır.
misconception:
  en: On a healthy network, gossip always reaches every node.
  de: In einem intakten Netz erreicht Gossip immer jeden Knoten.
  tr: Sağlam bir ağda gossip her zaman tüm düğümlere ulaşır.
teacher:
  en: No message is lost here. Among 1,000 nodes, stopping after one useless round misses about 18 %, and after two about 4 %. In return, nearly twice as many states are sent.
  de: Hier geht keine Nachricht verloren. Von 1.000 Knoten bleiben beim Aufhören nach einer nutzlosen Runde etwa 18 % übrig, nach zweien etwa 4 %. Dafür werden fast doppelt so viele Zustände gesendet.
  tr: Burada hiçbir mesaj kaybolmaz. 1.000 düğümde bir yararsız turdan sonra durmak yaklaşık %18, iki turdan sonra durmak yaklaşık %4 kalıntı bırakır. Karşılığında neredeyse iki kat durum gönderilir.
needs: {rule: pn, nodes: 30, topology: mesh, gossip: push stop after 1, seed: 1, hop: 800 ms}
steps:
  - say:
      en: No node can tell when all have an update. So here, a node stops pushing once it calls a peer that already knew. This is called rumour mongering.
      de: Kein Knoten erkennt, wann alle ein Update haben. Hier hört er daher mit Push auf, sobald er einen Peer anruft, der es schon kannte. Das heißt Rumour Mongering.
      tr: Hiçbir düğüm güncellemenin herkese ne zaman ulaştığını bilemez. Bu yüzden burada düğüm, zaten bilen bir eşi arayınca göndermeyi bırakır. Buna söylenti yayma denir.
    do: [manual on, add 1 at n1, round, round, round]
  - say:
      en: All links work, and no message is lost. The rounds go on until no node pushes any more.
      de: Alle Verbindungen funktionieren, und keine Nachricht geht verloren. Die Runden laufen, bis kein Knoten mehr sendet.
      tr: Tüm bağlantılar çalışıyor ve hiçbir mesaj kaybolmuyor. Turlar, gönderen düğüm kalmayana dek sürecek.
    ask:
      form: choice
      vote: yes
      text:
        en: Which outcome is more likely?
        de: Welcher Ausgang ist wahrscheinlicher?
        tr: Hangi sonuç daha olası?
      options:
        - text: {en: Every node gets the update, de: Jeder Knoten erhält das Update, tr: Her düğüm güncellemeyi alır}
          right: informed = nodes
          because:
            en: That can happen by luck, but it is certain only if the nodes never stop.
            de: Das kann mit Glück geschehen. Sicher ist es nur, wenn die Knoten nie aufhören.
            tr: Bu şans eseri olabilir, ama ancak düğümler hiç durmazsa kesindir.
          world: {gossip: push}
        - text: {en: Some nodes never get it, de: Einige Knoten erhalten es nie, tr: Bazı düğümler hiç almaz}
          right: informed < nodes
          because:
            en: One peer that already knows does not prove that all do.
            de: Dass ein Peer es schon kennt, beweist nicht, dass alle es kennen.
            tr: Bir eşin zaten bilmesi herkesin bildiğini kanıtlamaz.
      reveal:
        do: [manual off]
        until: settled
        say:
          en: The rumour has died. The share of nodes that it missed is called the residue. Stopping later makes it smaller, but costs more messages.
          de: Das Gerücht ist versiegt. Der Anteil der verfehlten Knoten heißt Residuum. Späteres Aufhören verkleinert ihn, kostet aber mehr Nachrichten.
          tr: Söylenti söndü. Ulaşamadığı düğümlerin oranına kalıntı denir. Daha geç durmak kalıntıyı küçültür, ama daha çok mesaj gerektirir.
  - say:
      en: Nobody will call the missed nodes again. Change the style of gossip so that they catch up.
      de: Niemand ruft die verfehlten Knoten mehr an. Ändere die Art des Gossips so, dass sie aufholen.
      tr: Atlanan düğümleri artık kimse aramayacak. Gossip biçimini, onlar da yetişecek şekilde değiştir.
    do: [remember died]
    unlock: [gossip]
    turn:
      goal: converged
      hints:
        - en: The missed nodes need not wait for a call.
          de: Die verfehlten Knoten müssen nicht auf einen Anruf warten.
          tr: Atlanan düğümlerin aranmayı beklemesi gerekmez.
        - en: Almost any peer that they ask has the update.
          de: Fast jeder Peer, den sie fragen, hat das Update.
          tr: Soracakları hemen her eşte güncelleme var.
        - en: Click Pull above the curve.
          de: Klicke über der Kurve auf Pull.
          tr: Eğrinin üstündeki Pull düğmesine tıkla.
      solution: [gossip pull]
  - say:
      en: "Real systems combine both: a rumour reaches most nodes cheaply, and an occasional pull repairs the rest. This repair is called anti-entropy."
      de: "Echte Systeme verbinden beides: Ein Gerücht erreicht günstig die meisten Knoten, und ein gelegentlicher Pull repariert den Rest. Diese Reparatur heißt Anti-Entropie."
      tr: "Gerçek sistemler ikisini birleştirir: söylenti çoğu düğüme ucuza ulaşır, ara sıra yapılan pull da kalanları onarır. Bu onarıma anti-entropi denir."
terms:
  - term: {en: Rumour mongering, de: Rumour Mongering, tr: Söylenti yayma}
    definition:
      en: Push gossip in which a node stops once its calls bring nothing new.
      de: Push-Gossip, bei dem ein Knoten aufhört, sobald seine Anrufe nichts Neues mehr bringen.
      tr: Aramaları yeni bir şey getirmeyen düğümün durduğu push gossip biçimi.
  - term: {en: Residue, de: Residuum, tr: Kalıntı}
    definition:
      en: The share of nodes that a rumour never reaches.
      de: Der Anteil der Knoten, die ein Gerücht nie erreicht.
      tr: Bir söylentinin hiç ulaşmadığı düğümlerin oranı.
  - term: {en: Anti-entropy, de: Anti-Entropie, tr: Anti-entropi}
    definition:
      en: Periodically comparing replicas and repairing their differences.
      de: Replikate werden regelmäßig verglichen und ihre Unterschiede behoben.
      tr: Replikaları düzenli olarak karşılaştırıp farklarını giderme.
exam:
  question:
    en: Nodes stop pushing after k useless rounds in a row. Does a large k guarantee eventual consistency?
    de: Knoten hören nach k nutzlosen Runden in Folge mit Push auf. Garantiert ein großes k Eventual Consistency?
    tr: Düğümler art arda k yararsız turdan sonra göndermeyi bırakıyor. Büyük bir k nihai tutarlılığı garanti eder mi?
  answer:
    en: No. A larger k shrinks the residue, but the number of calls stays finite, and all of them may miss a node. Only a process that never stops, such as anti-entropy, reaches every connected node with probability 1.
    de: Nein. Ein größeres k verkleinert das Residuum, aber die Zahl der Anrufe bleibt endlich, und alle können einen Knoten verfehlen. Nur ein Verfahren, das nie aufhört, etwa Anti-Entropie, erreicht jeden verbundenen Knoten mit Wahrscheinlichkeit 1.
    tr: Hayır. Daha büyük k kalıntıyı küçültür, ama arama sayısı sonlu kalır ve hepsi bir düğümü ıskalayabilir. Yalnızca anti-entropi gibi hiç durmayan bir süreç, bağlı her düğüme 1 olasılıkla ulaşır.
reference: Demers et al., “Epidemic Algorithms for Replicated Database Maintenance”, PODC 1987
claims:
  - id: missed-and-repaired
    says:
      en: The rumour missed some nodes, which caught up later.
      de: Das Gerücht hat einige Knoten verfehlt, die später aufgeholt haben.
      tr: Söylenti bazı düğümleri atladı; onlar sonradan yetişti.
    holds: informed at died < nodes at died and converged
wrong:
  - {gossip: push, fails: missed-and-repaired}
