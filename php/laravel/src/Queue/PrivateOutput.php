<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

/**
 * Drops what an encrypted job prints, which a node would log and store with the job.
 *
 * @internal
 */
final class PrivateOutput
{
    private bool $isPassing = false;

    public function during(callable $work): void
    {
        $level = ob_get_level();
        ob_start(fn (string $text): string => $this->isPassing ? $text : '', chunk_size: 1);
        try {
            $work();
        } finally {
            for ($open = ob_get_level(); $open > $level; $open--) { // the job may have left its own buffers
                ob_end_flush();
            }
        }
    }

    /** Prints a text that may be stored. */
    public function pass(string $text): void
    {
        $this->isPassing = true;
        echo $text;
        $this->isPassing = false;
    }
}
