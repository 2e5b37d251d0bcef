<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests\Support\Bench;

use InvalidArgumentException;

/** The command line of bench.php. */
final class Options
{
    public const USAGE = <<<'TEXT'
        Usage: scripts/test-laravel.sh bench [ROUNDS [WORKERS]] [OPTIONS]    5 rounds and 4 workers by default

          --ways LIST   some of script,ahead,work,redis-always,redis
          --other DIR   a built checkout of another commit, as one more way with the plain worker script
          --nodes 3     a cluster on this machine, with the workers spread over it; pogod's ways only
          --sync 5ms    delay each sync of the servers by this time; needs root and FUSE

        TEXT;

    public readonly int $rounds;
    public readonly int $workers;
    public readonly int $nodes;
    public readonly ?string $other;
    public readonly ?string $sync;

    /** @var list<Way> */
    public readonly array $ways;

    /** @throws InvalidArgumentException */
    public function __construct(array $arguments)
    {
        [$numbers, $named] = [[], ['--ways' => null, '--other' => null, '--nodes' => '1', '--sync' => null]];
        while (($argument = array_shift($arguments)) !== null) {
            if (array_key_exists($argument, $named)) {
                self::check($arguments !== [], "$argument needs a value.");
                $named[$argument] = array_shift($arguments);
            } else {
                self::check(ctype_digit($argument) && $argument > 0 && count($numbers) < 2, "Unexpected: $argument");
                $numbers[] = (int) $argument;
            }
        }

        ['--ways' => $ways, '--other' => $other, '--nodes' => $nodes, '--sync' => $this->sync] = $named;
        self::check(in_array($nodes, ['1', '3'], true), '--nodes is 1 or 3.');
        self::check($other === null || is_executable("$other/bin/pogod"), "$other has no bin/pogod.");

        [$this->rounds, $this->workers] = $numbers + [5, 4];
        $this->nodes = (int) $nodes;
        $this->other = $other === null ? null : realpath($other);
        $this->ways = $this->chooseWays($ways);
    }

    /** The directory with the server and the Laravel package of a way. */
    public function checkout(Way $way): string
    {
        return $way === Way::Other ? $this->other : dirname(__DIR__, 5);
    }

    private function chooseWays(?string $list): array
    {
        $ways = collect(Way::cases())
            ->reject(fn (Way $way) => $way === Way::Other && $this->other === null)
            ->reject(fn (Way $way) => $way->usesRedis() && $this->nodes > 1)
            ->keyBy(fn (Way $way) => $way->value);

        $names = $list === null ? $ways->keys()->all() : explode(',', $list);
        self::check($ways->has($names), 'With these options, the ways are ' . $ways->keys()->join(',') . '.');

        return $ways->only([...$names, Way::Other->value])->values()->all();
    }

    private static function check(bool $condition, string $message): void
    {
        throw_unless($condition, InvalidArgumentException::class, $message);
    }
}
