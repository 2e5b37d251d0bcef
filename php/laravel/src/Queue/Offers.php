<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use Illuminate\Support\Facades\Queue;
use Pogod\Native\HostedSource;
use Pogod\Native\Script;

/**
 * Answers pop() in the loop of a worker script.
 *
 * @internal
 */
final class Offers
{
    /** Seconds after which a job of a paused queue is looked at again. */
    private const POSTPONE_FOR = 3;

    /** The node has told the script to end. */
    public bool $ended = false;

    /** The job that was started, until the worker has done it. */
    public ?PogodJob $running = null;

    /** Whether this round of the loop has asked for a job. */
    private bool $asked = false;

    private ?PogodJob $offer = null;

    /** @var array<array-key, string> where Queue::forward() sends the jobs of some of the queues */
    private array $forwards = [];

    /** @param list<string> $queues the names that the loop will ask for */
    public function __construct(
        private readonly HostedSource $source,
        private readonly PogodQueue $connection,
        private readonly array $queues,
    ) {
    }

    /** The worker also keeps its own queues, in which jobs from before the forward may wait. */
    public function followForwards(): void
    {
        $own = array_combine($this->queues, $this->queues);
        $this->forwards = array_diff_assoc(array_map($this->connection->getQueue(...), $own), $own);
        Script::follow($this->forwards);
    }

    /** Laravel asks for one queue after the other, and leaves out those that are paused. */
    public function pop(string $queue): ?PogodJob
    {
        if (!$this->asked) {
            $this->asked = true;
            $this->offer = $this->ask();
        }

        $from = $this->offer?->getQueue();
        $wanted = $from === $queue || $from === ($this->forwards[$queue] ?? $queue)
            || !(in_array($from, $this->queues, true) || in_array($from, $this->forwards, true));

        return $wanted ? $this->start() : null;
    }

    /** Sleeps after a round without a job. If the round has asked for one, the next job ends the sleep. */
    public function sleep(float $seconds): void
    {
        $this->running = null; // if a listener of JobPopped has thrown
        if ($this->offer !== null) {
            $this->makeWay();
        }

        $goOn = $this->asked ? $this->source->await($seconds) : Script::sleep($seconds);
        $this->ended = !$goOn;
    }

    public function beginRound(): void
    {
        $this->asked = false;
        $this->offer = null;
    }

    private function ask(): ?PogodJob
    {
        while ($delivery = $this->source->offer()) {
            if ($job = $this->connection->jobOf($delivery)) {
                return $job;
            }
            $this->source->start(); // it is settled already
        }

        return null;
    }

    private function start(): ?PogodJob
    {
        if ($this->offer === null) {
            return null;
        }

        [$this->running, $this->offer] = [$this->offer, null];
        $this->source->start();

        return $this->running;
    }

    /**
     * Given back, a job of a paused queue would be offered again and again, before those of the other queues. So it
     * holds its queue, and keeps its place. A queue that only this worker leaves out is not held for the others.
     */
    private function makeWay(): void
    {
        [$job, $this->offer] = [$this->offer, null];
        // @mago-expect analysis:possibly-null-argument without a job, PHP skips the arguments too
        $this->asked = (bool) rescue(fn () => $job?->postpone(self::POSTPONE_FOR, $this->holdFor($job)));

        Script::sleep(0.25); // or the whole queue would go round at full speed
    }

    /** A notice may wait in another queue than the one that its job names. */
    private function holdFor(PogodJob $job): string
    {
        $isPaused = method_exists(Queue::getFacadeRoot(), 'isPaused')
            && Queue::isPaused($job->getConnectionName(), $job->getQueue());

        return $isPaused && !$job instanceof NoticedJob ? 'queue' : '';
    }
}
