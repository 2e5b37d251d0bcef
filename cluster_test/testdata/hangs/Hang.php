<?php

declare(strict_types=1);

/** The ways to hang. A test finds the line of each by its comment. */
final class Hang
{
    /** @param string $what the way, a space, and its argument */
    public static function in(string $what): void
    {
        [$way, $argument] = explode(' ', $what, 2) + [1 => ''];
        (new self())->$way($argument);
    }

    private function sleep(): void
    {
        echo "before <b>the</b> sleep\n";
        sleep(600); // sleep
    }

    private function socket(string $address): void
    {
        $socket = stream_socket_client("tcp://$address");
        fread($socket, 1); // fread
    }

    private function curl(string $address): void
    {
        $request = curl_init("http://$address/");
        curl_setopt($request, CURLOPT_PROXY, '');
        curl_exec($request); // curl_exec
    }

    private function pdo(string $address): void
    {
        [$host, $port] = explode(':', $address);
        new PDO("mysql:host=$host;port=$port", 'user', 'secret'); // PDO->__construct
    }

    private function flock(string $path): void
    {
        $file = fopen($path, 'c');
        flock($file, LOCK_EX); // flock
    }

    private function lock(): void
    {
        pogo_lock_acquire('taken', 'first', 0, ['tied' => true]);
        pogo_lock_acquire('taken', 'second', 0, ['wait' => 600]); // pogo_lock_acquire
    }

    private function loop(): void
    {
        $n = 0;
        // phpcs:ignore Squiz -- on one line, so that every moment of the loop has the same line
        while (true) { $n = ($n + 1) % 7; } // Hang->loop
    }

    private function fiber(): void
    {
        $steps = static function (): Generator {
            yield usleep(600_000_000); // usleep
        };
        (new Fiber(static fn () => iterator_to_array($steps())))->start();
    }

    private function deep(string $depth): void
    {
        $depth > 0 ? $this->deep((string) ($depth - 1)) : $this->sleep();
    }

    /** Sleeps and computes in turns until the file exists, and throws if either goes wrong. */
    private function steady(string $gate): void
    {
        while (!file_exists($gate)) {
            if (time_nanosleep(0, 2_000_000) !== true || $this->sum() !== 6_000_000) {
                throw new LogicException('it was disturbed');
            }
        }
    }

    private function sum(): int
    {
        $sum = 0;
        for ($i = 0; $i < 3_000_000; $i++) {
            $sum += 2;
        }

        return $sum;
    }

    /** Takes a lock that is named as the file, and keeps it when the file exists. */
    private function hold(string $gate): void
    {
        pogo_lock_acquire(basename($gate), 'owner', 0);
        while (!file_exists($gate)) {
            usleep(2000);
        }
    }
}
