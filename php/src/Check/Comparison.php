<?php

declare(strict_types=1);

namespace Pogod\Check;

/**
 * What the caller of pogod:check has seen, beside what its probe has.
 *
 * @internal
 *
 * @phpstan-import-type Sight from ProcessEnvironment
 */
final class Comparison
{
    private readonly bool $isOneMachine;

    /**
     * @param Sight $caller
     * @param Sight $job
     */
    public function __construct(
        private readonly array $caller,
        private readonly array $job,
        private readonly bool $areFilesShared,
    ) {
        $this->isOneMachine = $caller['host'] === $job['host'];
    }

    /** @return list<Finding> */
    public function settings(string $restartCommand): array
    {
        $differences = $this->differences();
        $remedy = "Run `$restartCommand`. If that does not help, the workers have other variables or files.";
        $findings = [$differences === []
            ? Finding::ok("A job has run as {$this->job['user']} on {$this->job['host']}, with the same settings.")
            : Finding::problem(...[...$differences, $remedy])];

        if ($this->job['php'] !== $this->caller['php']) {
            $findings[] = Finding::note("Jobs run on PHP {$this->job['php']}, and not on {$this->caller['php']}.");
        }
        $missing = array_diff($this->caller['extensions'], $this->job['extensions']);
        if ($missing !== []) {
            $findings[] = Finding::note('Jobs lack these extensions of PHP: ' . implode(', ', $missing) . '.');
        }

        return $findings;
    }

    /** @return list<string> the settings that the worker does not understand */
    public function mistakesOfWorker(): array
    {
        return $this->job['mistakes'];
    }

    public function files(): Finding
    {
        ['user' => $us, 'storage' => $storage] = $this->caller;
        $them = $this->job['user'];

        return match (true) {
            // @mago-expect analysis:possibly-undefined-string-array-index(5) a probe adds these to both sights
            !$this->caller['wrote'] => Finding::problem(
                "This command, as $us, cannot write to $storage.",
                'Run it as the user of your pages.',
            ),
            !$this->job['found'] && (!$this->isOneMachine || $us === $them) => $this->otherStorage(),
            !$this->job['read'] => $this->otherUser("Jobs, as $them, cannot read a private file of $us in $storage."),
            !$this->job['wrote'] => $this->otherUser("Jobs, as $them, cannot write to $storage."),
            !$this->caller['read'] => $this->otherUser("$us cannot read a private file that a job writes as $them."),
            default => Finding::ok("Jobs and $us read each other's private files in $storage."),
        };
    }

    /** @return list<string> */
    public function differences(): array
    {
        $ours = $this->caller['settings'];
        $theirs = $this->job['settings'];
        if ($this->isOneMachine) {
            $ours['The directory'] = $this->caller['directory'];
            $theirs['The directory'] = $this->job['directory'];
        }

        $lines = [];
        foreach (array_diff_assoc(array_intersect_key($ours, $theirs), $theirs) as $name => $value) {
            $lines[] = "$name is \"$theirs[$name]\" for jobs, and \"$value\" for this command.";
        }

        return $lines;
    }

    private function otherStorage(): Finding
    {
        $text = "Jobs on {$this->job['host']} do not see the files of {$this->caller['storage']}.";

        return $this->isOneMachine || $this->areFilesShared
            ? Finding::problem($text, "Mount or link that directory as their {$this->job['storage']}.")
            : Finding::note($text);
    }

    private function otherUser(string $text): Finding
    {
        $us = $this->caller['user'];
        $again = 'run this command as the user of your pages.';

        return $us === 'root' ? Finding::problem($text, ucfirst($again)) : Finding::problem(
            $text,
            "If your pages run as $us, the workers' service needs: User=$us",
            "`pogod help docs/deployments.md` has the steps. Otherwise, $again",
        );
    }
}
