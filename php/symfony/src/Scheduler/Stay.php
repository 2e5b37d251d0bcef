<?php

declare(strict_types=1);

namespace Pogod\Symfony\Scheduler;

/**
 * The socket on which a run asks its node whether to stay. The node's side is workers/stay.go.
 *
 * @internal
 */
final class Stay
{
    /** Go on. */
    public const STAY = 'stay';

    /** Handle what is due, and end, as for a pause. After any other answer, begin nothing more. */
    public const FINISH = 'finish';

    private const FILE_TYPE = 0o170000;
    private const SOCKET = 0o140000;

    /** @param resource $socket */
    private function __construct(private readonly mixed $socket)
    {
    }

    /** Returns null if the schedule's keys let no run stay, or if a wrapper has closed the socket. */
    public static function inherited(): ?self
    {
        $descriptor = getenv('POGO_STAY_FD');
        $socket = $descriptor === false ? false : @fopen("php://fd/$descriptor", 'r+');
        // @mago-expect analysis:possibly-false-array-access the descriptor is open
        if ($socket === false || (fstat($socket)['mode'] & self::FILE_TYPE) !== self::SOCKET) {
            return null;
        }
        stream_set_timeout($socket, 60); // default_socket_timeout may be shorter than an election

        return new self($socket);
    }

    /** Returns the node's answer, or "" if it gives none. The run's time-out begins again. */
    public function ask(): string
    {
        return @fwrite($this->socket, "\n") === 1 ? rtrim((string) fgets($this->socket)) : '';
    }
}
