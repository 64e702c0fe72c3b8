package io.usher.node.wire;

import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.local.LocalAddress;
import io.netty.channel.local.LocalChannel;
import io.netty.channel.local.LocalIoHandler;
import io.netty.channel.local.LocalServerChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.UUID;

/**
 * Connects a gRPC server and a client within this process. Unlike gRPC's in-process transport it runs all of HTTP/2,
 * and unlike a socket no other process can reach it.
 */
public final class InProcessLink implements AutoCloseable {

    private final LocalAddress address = new LocalAddress(UUID.randomUUID().toString());
    private final EventLoopGroup thread = new MultiThreadIoEventLoopGroup(
            1, new DefaultThreadFactory("in-process", true), LocalIoHandler.newFactory());

    public NettyServerBuilder server() {
        return NettyServerBuilder.forAddress(address)
                .bossEventLoopGroup(thread)
                .workerEventLoopGroup(thread)
                .channelType(LocalServerChannel.class);
    }

    public ManagedChannel connect() {
        return NettyChannelBuilder.forAddress(address, InsecureChannelCredentials.create())
                .eventLoopGroup(thread)
                .channelType(LocalChannel.class, LocalAddress.class)
                .directExecutor()
                .build();
    }

    @Override
    public void close() {
        var _ = thread.shutdownGracefully();
    }
}
