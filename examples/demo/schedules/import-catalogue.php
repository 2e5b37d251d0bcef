<?php

// Pushes so many images that their worker grows to its most.

declare(strict_types=1);

use Shop\Chance;

require __DIR__ . '/../autoload.php';

// Nobody releases it: it keeps two imports ten minutes apart.
if (Shop\Lock::take('catalogue:import', 600) === null) {
    exit("The last import is too recent\n");
}

$images = 500;
$import = 'import:' . date('md-Hi');
for ($i = 1; $i <= $images; $i++) {
    $sku = Chance::product()['sku'];
    $image = ['path' => "products/$sku/$i." . (Chance::percent(5) ? 'heic' : 'jpg'), 'widths' => [320, 640, 1280]];
    Shop\Queue::push('images', 'ResizeImage', $image, ['tags' => [$import, "product:$sku"]]);
}
echo "Imported $images images\n";
