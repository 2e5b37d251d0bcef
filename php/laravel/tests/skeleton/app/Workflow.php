<?php

declare(strict_types=1);

namespace App;

use Pogod\Laravel\HasSteps;
use Pogod\Laravel\HasWorkflow;
use Pogod\Laravel\Reports;
use Pogod\Steps\ChildOutcome;
use Pogod\Steps\ChildrenFailed;

class Workflow extends Journey
{
    use HasSteps;
    use HasWorkflow;
    use Reports;

    /** A parent of these children. */
    public static function of(array $children, ?float $within = null, mixed ...$properties): static
    {
        $parent = new static(static fn (Workflow $job) => $job->gather($job->children, $within), ...$properties);
        $parent->children = $children;

        return $parent;
    }

    /** Notes the results of the children, or else their states. */
    public function gather(mixed $children, ?float $timeout = null): void
    {
        try {
            $results = $this->all('parts', $children, $timeout);
        } catch (ChildrenFailed $e) {
            Ledger::add('all', implode(' ', array_map(fn (ChildOutcome $one): string => $one->state, $e->outcomes)));

            throw $e;
        }

        Ledger::add('all', json_encode($results));
        $this->result($results);
    }
}
