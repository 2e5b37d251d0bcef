<?php

declare(strict_types=1);

namespace Pogod\Http;

use Closure;
use SensitiveParameter;

/**
 * Keeps a process's connections between its requests.
 *
 * A connection in use is not in the pool, so a signal handler or another fiber opens its own. A forked child leaves
 * those of its parent where they are: to free one would end its TLS session.
 *
 * @internal
 */
final class Pool
{
    /** For further addresses, no connection is kept. */
    private const MOST_ADDRESSES = 64;

    /** @var array<string, list<Connection>> at most one for each process, address and authority */
    private static array $idle = [];

    /**
     * @param string|null       $authority a file of the certificates to trust, in place of the system's
     * @param Closure(): string $write     returns the bytes of the next try
     *
     * @return array{int, string, string} status, body and head
     *
     * @throws Unsent|Lost|Interrupted
     */
    public static function exchange(
        Address $address,
        ?string $authority,
        Request $request,
        #[SensitiveParameter] Closure $write,
    ): array {
        $key = getmypid() . " $address->name $authority";
        $connection = isset(self::$idle[$key]) ? array_pop(self::$idle[$key]) : null;

        // An application's handler would make an exception of a warning, and hide what has become of the request.
        set_error_handler(static fn (): bool => true, E_WARNING | E_NOTICE);
        try {
            $connection ??= new Connection(new Dialer($address, new Trust($authority)));

            return self::exchangeOn($connection, $request, $write);
        } finally {
            restore_error_handler();
            if ($connection !== null && (isset(self::$idle[$key]) || count(self::$idle) < self::MOST_ADDRESSES)) {
                self::$idle[$key] = [$connection];
            }
        }
    }

    /** @return array{int, string, string} */
    private static function exchangeOn(
        Connection $connection,
        Request $request,
        #[SensitiveParameter] Closure $write,
    ): array {
        try {
            if ($connection->isFitFor($request)) {
                return $connection->ask($request, $write());
            }
        } catch (Unsent) {
            // The other side has just closed it, which says nothing about a new one.
        } catch (Lost $e) {
            if ($e->isLate || $request->repeat === Repeat::Never) {
                throw $e;
            }
            $request->doubt ??= $e;
        }

        $connection->close();

        return $connection->ask($request, $write());
    }
}
