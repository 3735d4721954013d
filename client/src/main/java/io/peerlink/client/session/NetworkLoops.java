package io.peerlink.client.session;

import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandler;
import io.grpc.netty.shaded.io.netty.channel.EventLoop;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.IoHandlerFactory;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.epoll.Epoll;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollIoHandler;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollSocketChannel;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;

/**
 * The threads that serve sessions and their connections, one for each processor, shared by all sessions of the JVM. A session
 * and its connections are on the same one, so that a frame is handed to no other thread on its way in or out; measured with 64
 * sessions in one process, those hand-overs took a third of its time. Daemons, which never end. Thread-safe.
 */
final class NetworkLoops {
    private static final EventLoopGroup LOOPS = new MultiThreadIoEventLoopGroup(
            Runtime.getRuntime().availableProcessors(), new DefaultThreadFactory("peerlink-network", true), handlers());

    private NetworkLoops() {}

    /** The next session's. */
    static EventLoop next() {
        return LOOPS.next();
    }

    /** Creates a socket for these threads, whose bytes pass {@code first} before any other handler. */
    static Channel newChannel(ChannelHandler first) {
        Channel channel = Epoll.isAvailable() ? new EpollSocketChannel() : new NioSocketChannel();
        channel.pipeline().addFirst(first);
        return channel;
    }

    private static IoHandlerFactory handlers() {
        return Epoll.isAvailable() ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
    }
}
