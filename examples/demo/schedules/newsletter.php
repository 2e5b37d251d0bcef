<?php

declare(strict_types=1);

require __DIR__ . '/../autoload.php';

$readers = 120;
for ($i = 0; $i < $readers; $i++) {
    $mail = new Shop\Mail('Newsletter', Shop\Chance::customer(), ['offer' => Shop\Chance::product()]);
    Shop\Queue::mail($mail, ['priority' => 1, 'tags' => ['newsletter:' . date('Y-m-d')]]);
}
echo "Wrote to $readers readers\n";
