<?php

declare(strict_types=1);

namespace Pogod\Scheduled;

/**
 * Keeps the end of what PHP prints, and lets all of it through at once.
 *
 * @internal
 */
final class Printed
{
    private string $text = '';

    /** Of the output buffer; null once that has ended, which a task may do too. */
    private ?int $level;

    public function __construct()
    {
        ob_start($this->note(...), 1);
        $this->level = ob_get_level();
    }

    /** Returns what was printed. A buffer that the task has left open is not touched. */
    public function stop(): string
    {
        if ($this->level === ob_get_level()) {
            ob_end_flush();
        }

        return $this->text;
    }

    private function note(string $chunk, int $phase): string
    {
        $this->text = substr($this->text . substr($chunk, -TaskRun::OUTPUT_BYTES), -TaskRun::OUTPUT_BYTES);
        if ($phase & PHP_OUTPUT_HANDLER_FINAL) {
            $this->level = null;
        }

        return $chunk;
    }
}
