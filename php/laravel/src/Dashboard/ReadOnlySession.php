<?php

declare(strict_types=1);

namespace Pogod\Laravel\Dashboard;

use Illuminate\Session\NullSessionHandler;
use SessionHandlerInterface;

/**
 * Reads sessions, and forgets every change.
 *
 * @internal
 */
final class ReadOnlySession extends NullSessionHandler
{
    public function __construct(private readonly SessionHandlerInterface $handler)
    {
    }

    /** @mago-expect analysis:incompatible-parameter-name Laravel's handlers have this name */
    public function read(mixed $sessionId): string
    {
        return (string) $this->handler->read($sessionId);
    }
}
