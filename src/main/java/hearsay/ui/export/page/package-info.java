/// Export of a story or a recording as one HTML page. These classes produce the data, and `page.js`
/// plays it. Start with [hearsay.ui.export.page.PageExport].
package hearsay.ui.export.page;
