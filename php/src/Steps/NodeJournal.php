<?php

declare(strict_types=1);

namespace Pogod\Steps;

use Throwable;

/**
 * The steps of one delivery, as pogod keeps them.
 *
 * @internal
 */
final class NodeJournal implements Journal
{
    private const UNAVAILABLE = 2;
    private const TOO_LARGE = 3;
    private const FAILED = 5;

    /** Seconds for which a call is repeated while the cluster does not answer. Work that is done is worth that wait. */
    private const PATIENCE = 60;

    /** @var array<string, ?string>|null the results of what has ended, by kind and name; null: not read yet */
    private ?array $ended = null;

    /** How many more steps the job may keep, as far as this attempt knows. */
    private int $room = 0;

    public function __construct(private readonly string $queue, private readonly string $delivery)
    {
    }

    public function step(string $name, callable $work): string
    {
        // Whatever would refuse the step is found out before its work is done.
        $what = "step \"$name\"";
        if ($this->hasEnded('step', $name)) {
            return $this->ended["step $name"];
        }
        if ($this->room <= 0) {
            throw new StepException("$what: a job keeps at most 1,000 steps, sleeps and signals", self::TOO_LARGE);
        }

        $result = '';
        try {
            $pushes = \pogo_queue_collect(static function () use ($work, &$result): void {
                $result = $work();
            });
        } catch (Throwable $e) {
            error_log("$what has thrown " . $e::class . ', and is not finished'); // for the attempt's output

            throw $e;
        }

        $answer = self::ask(fn () => \pogo_queue_step($this->queue, $this->delivery, $name, $result, $pushes));
        self::expect($what, $answer);
        $this->room--;

        return $answer['result'];
    }

    public function sleep(string $name, float $seconds): void
    {
        if (!$this->hasEnded('sleep', $name)) {
            $call = fn (): string => \pogo_queue_sleep($this->queue, $this->delivery, $name, $seconds);
            self::suspend("sleep \"$name\"", $call);
        }
    }

    public function waitFor(string $name, ?float $timeout): ?string
    {
        if ($this->hasEnded('signal', $name)) {
            return $this->ended["signal $name"];
        }

        $call = fn (): string => \pogo_queue_wait_for($this->queue, $this->delivery, $name, $timeout);

        return self::suspend("signal \"$name\"", $call);
    }

    /**
     * Whether the job was past a step when this attempt first asked.
     *
     * @param 'step'|'sleep'|'signal' $kind
     */
    public function hasEnded(string $kind, string $name): bool
    {
        $this->ended ??= $this->read("$kind \"$name\"");

        return array_key_exists("$kind $name", $this->ended);
    }

    /** @return array<string, ?string> */
    private function read(string $what): array
    {
        if (!function_exists('pogo_queue_steps')) {
            throw new StepException("$what: this pogo.so is too old for steps: upgrade it", self::UNAVAILABLE);
        }
        $answer = self::ask(fn () => @\pogo_queue_steps($this->queue, $this->delivery)); // an older node warns
        self::expect($what, $answer);

        $ended = [];
        foreach ($answer['steps'] as $step) {
            if ($step['ended_at'] !== null) {
                $ended["{$step['kind']} {$step['name']}"] = $step['result'];
            }
        }
        $this->room = $answer['max_steps'] - count($answer['steps']);

        return $ended;
    }

    /** @param callable(): string $call */
    private static function suspend(string $what, callable $call): ?string
    {
        $answer = self::ask($call);
        if (self::isOpen($answer)) { // the node goes on trying, and takes no other outcome of this attempt
            throw new Suspended("$what: {$answer['message']}", isLost: true);
        }

        self::expect($what, $answer);
        if ($answer['suspended']) {
            throw new Suspended("$what: the job goes on later");
        }

        return $answer['result'];
    }

    /**
     * Makes a call, and repeats it while that may help.
     *
     * @param callable(): string $call
     *
     * @return array<string, mixed>
     */
    private static function ask(callable $call): array
    {
        $end = hrtime(true) + self::PATIENCE * 1e9;
        while (true) {
            $answer = json_decode($call(), true, flags: JSON_THROW_ON_ERROR);
            if (!self::isOpen($answer) || hrtime(true) > $end) {
                return $answer;
            }
            usleep(200_000);
        }
    }

    /** @param array<string, mixed> $answer */
    private static function isOpen(array $answer): bool
    {
        return match ($answer['code']) {
            self::UNAVAILABLE => !str_contains($answer['message'], 'the node is older'),
            self::FAILED => !isset($answer['not_held']) && !isset($answer['held_back']),
            default => false,
        };
    }

    /** @param array<string, mixed> $answer */
    private static function expect(string $what, array $answer): void
    {
        if ($answer['ok']) {
            return;
        }

        // Most messages of the node name the step already.
        $message = preg_match('/^(step|sleep|signal) "/', $answer['message'])
            ? $answer['message']
            : "$what: {$answer['message']}";

        throw isset($answer['not_held'])
            ? new Suspended($message, isLost: true)
            : new StepException($message, $answer['code']);
    }
}
