<?php

// Answers each line of the input with what Laravel's cron-expression makes of it. Times are unix seconds.

declare(strict_types=1);

use Cron\CronExpression;

require 'Cron/autoload.php';

set_error_handler(fn (int $level, string $message) => throw new ErrorException($message), E_WARNING);
error_reporting(E_ALL & ~E_DEPRECATED);

/** The next times, or none if the library refuses the expression or fails at it. */
function times(object $question): array
{
    try {
        $cron = new CronExpression($question->Text);
        $dates = $cron->getMultipleRunDates($question->Count, "@$question->After", timeZone: $question->Zone);
    } catch (Exception | TypeError | ValueError) {
        return [];
    }

    return array_map(fn (DateTime $date) => $date->getTimestamp(), $dates);
}

/** What Laravel's scheduler asks. It is true for times that the search for the next one passes over. */
function isDue(object $question, int $time): bool
{
    return CronExpression::isValidExpression($question->Text)
        && (new CronExpression($question->Text))->isDue("@$time", $question->Zone);
}

while (($line = fgets(STDIN)) !== false) {
    $question = json_decode($line);
    $times = times($question);
    $others = array_diff($question->Ours ?? [], $times);
    $due = $others === array_filter($others, fn (int $time) => isDue($question, $time));
    echo json_encode(['Times' => $times, 'Due' => $due]), "\n";
}
