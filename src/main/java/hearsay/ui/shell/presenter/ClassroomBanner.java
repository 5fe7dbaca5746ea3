package hearsay.ui.shell.presenter;

import hearsay.base.text.Texts;
import hearsay.teach.classroom.Classroom;
import hearsay.ui.control.FormControls;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.control.Visibility;
import hearsay.ui.lesson.QrCodeView;
import hearsay.ui.model.setup.ClassNetwork;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// A banner with the join code and the number of students, visible only while a class is hosted.
public final class ClassroomBanner extends HBox {
  private static final Texts TEXTS = Texts.of(ClassroomBanner.class);

  private static final String COMMAND = "hearsay join ";

  private final ClassNetwork network;

  public ClassroomBanner(ClassNetwork network) {
    this.network = network;
    getStyleClass().add("class-strip");
    setAlignment(Pos.CENTER_LEFT);
    network
        .classroomProperty()
        .subscribe(classroom -> {
          classroom.ifPresent(this::show);
          Visibility.set(this, classroom.isPresent());
        });
  }

  private void show(Classroom classroom) {
    var isOpen = network.openProperty();
    var qr = QrCodeView.of(COMMAND + classroom.code());
    var code = new Label(classroom.code());
    code.setId("classCode");
    code.getStyleClass().add("class-code");
    code.setMinWidth(Region.USE_PREF_SIZE);
    var count = new Label();
    count.setId("classCount");
    LocalizedBindings.bind(
        count.textProperty(),
        () ->
            TEXTS.get(
                isOpen.get() ? "class.open" : "class.closed",
                network.countProperty().get(),
                classroom.size()),
        network.countProperty(),
        isOpen);
    var command = new Label();
    LocalizedBindings.bind(command.textProperty(), () -> TEXTS.get("class.command", COMMAND));
    Visibility.bind(code, isOpen);
    Visibility.bind(command, isOpen);
    var admission =
        FormControls.button(
            () -> TEXTS.get(isOpen.get() ? "class.close" : "class.let_in"),
            "classDoor",
            () -> network.setOpen(!isOpen.get()),
            isOpen);
    admission.getStyleClass().addAll("flat", "link");
    admission.setMinWidth(Region.USE_PREF_SIZE);
    // The code has its own row, so that it can be large.
    var below = new HBox(count, admission);
    below.setAlignment(Pos.CENTER_LEFT);
    var labels = new VBox(command, code, below);
    labels.setAlignment(Pos.CENTER_LEFT);
    // The QR code and gaps need about twice the width of the button.
    var needed = code.widthProperty().add(admission.widthProperty().multiply(2));
    Visibility.bind(qr, isOpen.and(widthProperty().greaterThan(needed)));
    getChildren().setAll(qr, labels);
  }
}
