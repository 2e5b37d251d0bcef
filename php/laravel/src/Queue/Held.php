<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use Pogod\Laravel\WithoutExtension;
use Pogod\Pushes\Block;
use Pogod\Pushes\NodeSender;
use Pogod\Pushes\Push;

/**
 * The pushes that together() holds. Where that was never called, no class of pogod/pogod is loaded.
 *
 * @internal
 */
final class Held
{
    /** A block sends the pushes of one sender in one call. */
    private static ?NodeSender $sender = null;

    public static function isOpen(): bool
    {
        return class_exists(Block::class, false) && Block::isOpen();
    }

    public static function add(Push $push): void
    {
        self::$sender ??= new NodeSender(
            static fn (array $pushes): string => WithoutExtension::newClient()->pushEach($pushes),
            static fn (Push $push): string => Node::push($push->queue, $push->payload, $push->options),
        );

        Block::hold(self::$sender, $push);
    }

    /** For a call that must not overtake them. */
    public static function flush(): void
    {
        if (class_exists(Block::class, false)) {
            Block::flush();
        }
    }

    /** For a process that is about to be killed. */
    public static function stop(): void
    {
        if (class_exists(Block::class, false)) {
            Block::stopHolding();
        }
    }
}
