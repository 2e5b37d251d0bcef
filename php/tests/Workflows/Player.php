<?php

declare(strict_types=1);

namespace Pogod\Tests\Workflows;

use Closure;
use DomainException;
use Pogod\Steps\ChildOutcome;
use Pogod\Steps\ChildrenFailed;
use Pogod\Steps\StepException;
use Pogod\Steps\StepFailed;

/** Plays one attempt of a plan. This file is copied into the project, and leaves its notes in the folder "played". */
final class Player
{
    private const FOLDER = __DIR__ . '/played';

    /** @var array{tries: int, without: string} what the deployed code has in place of the plan's */
    private readonly array $deployment;

    /**
     * @param object                  $steps has the methods of Pogod\Steps
     * @param Closure(array): object  $make  gives the job or the message of a plan
     * @param Closure(object): mixed  $send  dispatches that
     * @param Closure(Closure): mixed $serve calls its argument with the steps of a service, which nothing keeps
     */
    public function __construct(
        private readonly array $plan,
        private readonly string $id,
        private readonly object $steps,
        private readonly Closure $make,
        private readonly Closure $send,
        private readonly Closure $serve,
    ) {
        $this->deployment = json_decode(file_get_contents(self::FOLDER . '/deployment'), true);
    }

    public static function note(string $what, string $path, string $id, array $more = []): void
    {
        $line = json_encode(compact('what', 'path', 'id') + $more, JSON_THROW_ON_ERROR);
        file_put_contents(self::FOLDER . '/notes', "$line\n", FILE_APPEND | LOCK_EX);
    }

    /** For the middleware. A job is skipped halfway only once, so that a retry by hand can finish it. */
    public static function isSkipped(array $plan, string $id): bool
    {
        $file = self::FOLDER . "/$plan[path]";
        if ($plan['skips'] === 'halfway' && is_file("$file has stored") && !is_file("$file was skipped")) {
            self::note('skipped halfway', $plan['path'], $id);

            return touch("$file was skipped");
        }

        return $plan['skips'] === 'always';
    }

    public function play(): void
    {
        $this->say('began', pid: getmypid());
        try {
            foreach ($this->plan['moves'] as $place => $move) {
                $this->move("$move[do] $place", $move);
            }
        } finally {
            $this->say('left', pid: getmypid());
        }
        $this->say('returned');
    }

    private function move(string $name, array $move): void
    {
        match ($move['do']) {
            'step' => $this->step($name, $move, $this->steps->step(...)),
            'try' => $this->tryStep($name, $move),
            'fall back' => $this->fallBack($name, $move),
            'sleep' => $this->rest($name, $move['seconds'], $this->steps->sleep(...)),
            'wait' => $this->rest($name, $move['seconds'], $this->steps->waitFor(...)),
            'service' => $this->service($name, $move),
            'work' => usleep((int) ($move['seconds'] * 1e6)),
            'throw' => $this->mayFail($name, $move),
            'all' => $this->all($name, $move),
        };
    }

    private function step(string $name, array $move, Closure $step): void
    {
        $hasRun = false;
        $result = $step($name, function () use ($name, $move, &$hasRun): int {
            $this->say('starts', step: $name);
            if (isset($move['sends'])) {
                ($this->send)(($this->make)($move['sends']));
            }
            $this->mayFail($name, $move);
            $hasRun = true;

            return hrtime(true);
        });

        if ($hasRun) {
            $this->say('stored', step: $name);
            touch(self::FOLDER . "/{$this->plan['path']} has stored");
        }
        $this->branch($name, $result);
    }

    /** The way counts once the fallback is stored. A handler that rethrows has taken none. */
    private function fallBack(string $name, array $move): void
    {
        $step = $this->steps->step(...);
        try {
            $this->step($name, $move, $step);
            $this->branch("way of $name", 'first');
        } catch (DomainException $e) {
            $this->step("instead of $name", $move['fallback'], $step);
            if ($move['then'] === 'rethrows') {
                throw $e;
            }

            $this->branch("way of $name", $e->getMessage());
            $this->say('fell back', step: $name);
            if ($move['then'] === 'calls again') {
                $this->step($name, $move, $step);
            }
        }
    }

    private function tryStep(string $name, array $move): void
    {
        $tries = max(1, $move['tries'] + $this->deployment['tries']);
        $step = fn (string $name, Closure $work): mixed => $this->steps->tryStep($name, $work, $tries, 0.01);
        try {
            $this->step($name, $move, $step);
        } catch (StepFailed $e) {
            $cause = $e->getPrevious();
            $this->meet($e, $name, $move, [$e->error, get_debug_type($cause), $cause?->getMessage()]);
        }
    }

    private function rest(string $name, ?float $seconds, Closure $rest): void
    {
        $this->say('rests', step: $name, until: microtime(true) + ($seconds ?? 1e9));
        $signal = $rest($name, $seconds);
        if ($signal === null) {
            $this->say('has rested', step: $name, at: microtime(true));
        }
        $this->branch($name, $signal);
    }

    private function service(string $name, array $move): void
    {
        $call = function (object $service) use ($name, $move): void {
            try {
                match (true) {
                    $move['calls'] === 'sleep' => $this->rest($name, 3600, $service->sleep(...)),
                    $move['calls'] === 'wait' => $this->rest($name, 3600, $service->waitFor(...)),
                    $move['isInStep'] => $service->step($name, fn () => $this->say('served', step: $name)),
                    default => $this->step($name, ['fails' => 0], $service->step(...)),
                };
            } catch (StepException $e) {
                $this->say('refused', step: $name);
                if (!$move['catches']) {
                    throw $e;
                }
            }
        };
        $around = fn (string $name, Closure $work): mixed =>
            $this->steps->step($name, fn (): mixed => [($this->serve)($call), $work()][1]);

        $move['isInStep'] ? $this->step($name, ['fails' => 0], $around) : ($this->serve)($call);
    }

    private function all(string $name, array $move): void
    {
        $plans = array_diff_key($move['children'], [$this->deployment['without'] => true]);
        try {
            $this->branch($name, $this->steps->all($name, fn () => array_map($this->make, $plans), $move['seconds']));
        } catch (ChildrenFailed $e) {
            $seen = array_map(fn (ChildOutcome $one): array => [$one->state, $one->error], $e->outcomes);
            $this->meet($e, $name, $move, $seen);
        }
    }

    private function meet(StepFailed|ChildrenFailed $e, string $name, array $move, array $seen): void
    {
        $this->branch($name, $seen, endsJob: !$move['catches']);
        if ($move['catches']) {
            return;
        }

        if ($move['tidies']) {
            $this->step("tidy after $name", ['fails' => 0], $this->steps->step(...));
        }

        throw $e;
    }

    /** Each call for one move of one plan counts, so retries come further and further. */
    private function mayFail(string $name, array $move): void
    {
        $counter = self::FOLDER . "/{$this->plan['path']} $name";
        file_put_contents($counter, '.', FILE_APPEND);

        $calls = strlen(file_get_contents($counter));
        if ($calls <= $move['fails']) {
            throw new DomainException("call $calls has failed");
        }
    }

    private function branch(string $name, mixed $seen, bool $endsJob = false): void
    {
        $this->say('branch', step: $name, seen: json_encode($seen), endsJob: $endsJob);
    }

    private function say(string $what, mixed ...$more): void
    {
        self::note($what, $this->plan['path'], $this->id, $more);
    }
}
