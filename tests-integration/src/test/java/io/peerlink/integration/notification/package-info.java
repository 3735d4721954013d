/** Pushes and mail, with a push service and a mail relay on loopback. */
package io.peerlink.integration.notification;
