<?php

declare(strict_types=1);

namespace Pogod\Check;

use Generator;
use Pogod\Answers\Clock;
use Throwable;

/**
 * One run of pogod:check. What it cannot find out counts as a problem, and the other topics go on.
 *
 * @internal
 */
final class Check
{
    /** Just after a deployment, an old worker may take the probe before it has seen the restart. */
    private const SECONDS_TO_RESTART = 5;

    private ?NodeSetup $setup = null;
    private ?Queues $queues = null;
    private ?Comparison $comparison = null;

    /** @param float $wait seconds for the probe */
    public function __construct(private readonly Application $application, private readonly float $wait)
    {
    }

    /** @return Generator<Topic, Finding> */
    public function without(Topic ...$skipped): Generator
    {
        try {
            $this->setup = new NodeSetup($this->application->environment()->node);
        } catch (Throwable $e) {
            $advice = '`pogod help docs/checking.md` lists the usual reasons.';
            yield Topic::Node => Finding::problem($e->getMessage(), $advice);

            $skipped = [...$skipped, Topic::Node, Topic::Workers, Topic::Probe, Topic::Scheduler];
        }

        foreach (Topic::cases() as $topic) {
            foreach (in_array($topic, $skipped, true) ? [] : $this->look($topic) as $finding) {
                yield $topic => $finding;
            }
        }
    }

    public function hasReachedNode(): bool
    {
        return $this->setup !== null;
    }

    /** @return list<Finding> */
    private function look(Topic $topic): array
    {
        try {
            return match ($topic) {
                // @mago-expect analysis:possible-method-access-on-null no topic is looked at without the node's setup
                Topic::Node => [$this->setup->compareWith($this->application->environment()->directory)],
                Topic::Connections => $this->application->connections(),
                Topic::Transactions => $this->application->transactions(),
                Topic::Backlog => [...$this->application->backlog(), ...$this->application->formerFailures()],
                Topic::Workers => $this->queues()->findings(),
                Topic::Probe => $this->probe(),
                Topic::Settings => $this->settings(),
                Topic::Files => array_filter([$this->comparison?->files()]),
                Topic::Scheduler => $this->scheduler(),
            };
        } catch (Throwable $e) {
            return [Finding::problem($e->getMessage())];
        }
    }

    private function queues(): Queues
    {
        $node = $this->application->environment()->node;

        // @mago-expect analysis:possibly-null-argument no topic is looked at without the node's setup
        return $this->queues ??= new Queues($node, $this->setup, $this->application->queues());
    }

    /** @return list<Finding> */
    private function probe(): array
    {
        $queue = $this->queues()->forProbe();
        if ($queue === null) {
            return [Finding::problem('None was sent, because no queue of the application delivers jobs now.')];
        }

        $this->comparison = $this->sendProbe($queue);
        $atFirst = $this->comparison->differences();
        $until = Clock::now() + min($this->wait, self::SECONDS_TO_RESTART);
        while ($this->comparison->differences() !== [] && Clock::now() < $until) {
            sleep(1);
            $this->comparison = $this->sendProbe($queue);
        }

        $findings = $this->comparison->settings($this->application->restartCommand());
        if ($atFirst !== [] && $this->comparison->differences() === []) {
            $findings[] = Finding::note('Another worker differed, which is harmless during a restart:', ...$atFirst);
        }

        return $findings;
    }

    /** @return list<Finding> what only the probe has seen is a note, because its worker runs */
    private function settings(): array
    {
        $mistakes = $this->application->environment()->mistakes;
        $findings = array_map(Finding::problem(...), $mistakes);
        foreach (array_diff($this->comparison?->mistakesOfWorker() ?? [], $mistakes) as $remark) {
            $findings[] = Finding::note("In a worker, $remark");
        }

        return [...$findings, ...$this->application->framework()->findings()];
    }

    private function sendProbe(string $queue): Comparison
    {
        $probe = new Probe($this->application->environment(), bin2hex(random_bytes(8)));

        return $probe->send($this->application, $queue, $this->wait);
    }

    /** @return list<Finding> */
    private function scheduler(): array
    {
        $machine = new Machine($this->application->environment()->directory);
        // @mago-expect analysis:possibly-null-argument no topic is looked at without the node's setup
        $find = fn (Scheduler $scheduler): Finding => $scheduler->find($this->setup, $machine);

        return array_map($find, $this->application->schedulers());
    }
}
