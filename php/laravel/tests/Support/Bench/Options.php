<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests\Support\Bench;

use InvalidArgumentException;

/** The command line of bench.php, Laravel's and Symfony's. */
final class Options
{
    public const USAGE = <<<'TEXT'
        Usage: scripts/test-laravel.sh bench [ROUNDS [WORKERS]] [OPTIONS]    5 rounds and 4 workers by default

          --ways LIST   some of installed,ahead,script,work,remote,supervised,supervised-ahead,redis-tcp,
                        redis-default-tcp,redis-always,redis, or all; by default, none with "ahead" or "supervised"
          --seconds N   how long each way is measured in a round, such as 0.5; 2 by default
          --backlog N   the jobs that wait at the start; it is doubled if they run out
          --other DIR   a built checkout of another commit, as one more way; or name the way other-remote
          --tries N     that option of queue:work; 1 by default
          --job-ms N    each job sleeps for so many milliseconds; by default it is empty
          --nodes 3     a cluster on this machine, with the workers spread over it; Redis stays alone
          --sync 5ms    delay each sync of the servers by this time; needs root and FUSE
          --round-trip 500us
                        delay the traffic between the nodes, so that a round trip is so long; needs ss
          --queues N    queue:work asks so many queues, and the jobs are in the last
          --dispatch N  the WORKERS processes dispatch jobs with N bytes of text, and nobody runs them
          --bulk N      they dispatch so many jobs with each call
          --print yes   queue:work prints its two lines for each job

        --queues, --dispatch and --print leave out the ways without queue:work.

        TEXT;

    public const USAGE_OF_SYMFONY = <<<'TEXT'
        Usage: scripts/test-symfony.sh bench [ROUNDS [WORKERS]] [OPTIONS]    5 rounds and 4 workers by default

          --ways LIST   some of installed,ahead,script,redis-always,redis,memory, or all; all but "ahead" by default
          --seconds N   how long each way is measured in a round, such as 0.5; 2 by default
          --backlog N   the messages that wait at the start; it is doubled if they run out

        TEXT;

    private const DEFAULTS = [
        '--ways' => null,
        '--seconds' => '2',
        '--backlog' => null,
        '--other' => null,
        '--nodes' => '1',
        '--sync' => null,
        '--round-trip' => null,
        '--queues' => '1',
        '--tries' => '1',
        '--job-ms' => null,
        '--dispatch' => null,
        '--bulk' => null,
        '--print' => 'no',
    ];

    public readonly int $rounds;
    public readonly int $workers;
    public readonly float $seconds;
    public readonly ?int $backlog;
    public readonly int $nodes;
    public readonly ?string $other;
    public readonly ?string $sync;
    public readonly ?string $roundTrip;
    public readonly int $queues;
    public readonly int $tries;
    public readonly ?int $jobMs;

    /** The bytes of text in each job, if dispatches are measured. */
    public readonly ?int $dispatch;
    public readonly ?int $bulk;
    public readonly bool $prints;

    /** @var list<Way> */
    public readonly array $ways;

    /**
     * @param list<string> $without the options and ways that this benchmark does not have
     *
     * @throws InvalidArgumentException
     */
    public function __construct(array $arguments, private readonly array $without = [])
    {
        [$numbers, $named] = [[], self::DEFAULTS];
        while (($argument = array_shift($arguments)) !== null) {
            if (array_key_exists($argument, $named) && !in_array($argument, $without, true)) {
                self::check($arguments !== [], "$argument needs a value.");
                $named[$argument] = array_shift($arguments);
            } else {
                self::check(ctype_digit($argument) && $argument > 0 && count($numbers) < 2, "Unexpected: $argument");
                $numbers[] = (int) $argument;
            }
        }

        ['--ways' => $ways, '--other' => $other, '--nodes' => $nodes, '--sync' => $this->sync] = $named;
        self::check(in_array($nodes, ['1', '3'], true), '--nodes is 1 or 3.');
        self::check($named['--round-trip'] === null || $nodes === '3', '--round-trip needs --nodes 3.');
        self::check($other === null || is_executable("$other/bin/pogod"), "$other has no bin/pogod.");

        [$this->rounds, $this->workers] = $numbers + [5, 4];
        $this->seconds = self::seconds($named['--seconds']);
        $this->backlog = $named['--backlog'] === null ? null : self::number('--backlog', $named['--backlog']);
        $this->queues = self::number('--queues', $named['--queues']);
        $this->tries = self::number('--tries', $named['--tries']);
        $this->jobMs = $named['--job-ms'] === null ? null : self::number('--job-ms', $named['--job-ms']);
        $this->dispatch = $named['--dispatch'] === null ? null : self::number('--dispatch', $named['--dispatch']);
        $this->bulk = $named['--bulk'] === null ? null : self::number('--bulk', $named['--bulk']);
        self::check($this->bulk === null || $this->dispatch !== null, '--bulk needs --dispatch.');
        self::check(in_array($named['--print'], ['yes', 'no'], true), '--print is yes or no.');
        $this->prints = $named['--print'] === 'yes';
        $this->nodes = (int) $nodes;
        $this->roundTrip = $named['--round-trip'];
        $this->other = $other === null ? null : realpath($other);
        $this->ways = $this->chooseWays($ways);
    }

    /** The seconds of another phase, such as warming up. None is longer than the measurement. */
    public function shorten(float $usual): float
    {
        return min($usual, $this->seconds);
    }

    /** The directory with the server and the Laravel package of a way. */
    public function checkout(Way $way): string
    {
        return $way->isOther() ? $this->other : dirname(__DIR__, 5);
    }

    private function chooseWays(?string $list): array
    {
        $needsQueueWork = $this->queues > 1 || $this->dispatch !== null || $this->prints;
        $ways = collect(Way::cases())
            ->reject(fn (Way $way) => $way->isOther() && $this->other === null)
            ->reject(fn (Way $way) => in_array($way->value, $this->without, true))
            ->reject(fn (Way $way): bool => $way->usesScript() && $needsQueueWork)
            ->reject(fn (Way $way): bool => $way->isSupervised() && $this->dispatch !== null)
            ->keyBy(fn (Way $way) => $way->value);

        $onRequest = array_column([Way::WorkAhead, Way::Supervised, Way::SupervisedAhead, Way::OtherRemote], 'value');
        $names = match ($list) {
            null => $ways->except($onRequest)->keys()->all(),
            'all' => $ways->keys()->all(),
            default => explode(',', $list),
        };
        self::check($ways->has($names), 'With these options, the ways are ' . $ways->keys()->join(',') . '.');

        $other = in_array(Way::OtherRemote->value, $names, true) ? [] : [Way::Other->value];

        return $ways->only([...$names, ...$other])->values()->all();
    }

    private static function number(string $option, string $value): int
    {
        self::check(ctype_digit($value) && $value > 0, "$option needs a whole number above 0.");

        return (int) $value;
    }

    private static function seconds(string $value): float
    {
        self::check(is_numeric($value) && $value > 0, '--seconds needs a number above 0.');

        return (float) $value;
    }

    private static function check(bool $condition, string $message): void
    {
        throw_unless($condition, InvalidArgumentException::class, $message);
    }
}
