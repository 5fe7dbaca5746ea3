package hearsay.ui.model.lesson;

import java.net.InetAddress;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/// The status of the server that receives votes from phones.
public sealed interface PhoneAccess {
  PhoneAccess OFF = new Off();

  record Off() implements PhoneAccess {}

  record Opening() implements PhoneAccess {}

  /// The status when the server is listening on `at`, one of the local addresses in `choices`.
  /// `omittedRoute` is the machine's main address if that is not one of the choices.
  record Open(
      URI url, InetAddress at, List<InetAddress> choices, Optional<InetAddress> omittedRoute)
      implements PhoneAccess {
    public Open {
      choices = List.copyOf(choices);
    }
  }

  /// The status when this machine is not connected to a local network.
  record NoNetwork() implements PhoneAccess {}

  /// The status when the server failed to start. `reason` is a message for the user.
  record Failed(String reason) implements PhoneAccess {}
}
