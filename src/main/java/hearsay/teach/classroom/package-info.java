/// Lets students join their laptops to the teacher's cluster by typing a [ClassCode].
///
/// [Classroom] is the server and temporary certificate authority, [ClassroomClient] is the client,
/// and [CodeProof] explains the authentication. Private keys never leave their machine.
package hearsay.teach.classroom;
