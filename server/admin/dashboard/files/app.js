var Rr,He,Ec,Lh,lo,Oc,Nc,Ac,ra,Mr,Us,Rc,ia,la,aa,Fh,Er={},Nr=[],qh=/acit|ex(?:s|g|n|p|$)|rph|grid|ows|mnc|ntw|ine[ch]|zoo|^ord|itera/i,Lr=Array.isArray;function In(e,t){for(var n in t)e[n]=t[n];return e}
function ca(e){e&&e.parentNode&&e.parentNode.removeChild(e)}function ua(e,t,n){var o,s,r,a={};for(r in t)r=="key"?o=t[r]:r=="ref"?s=t[r]:a[r]=t[r];if(arguments.length>2&&(a.children=arguments.length>3?
Rr.call(arguments,2):n),typeof e=="function"&&e.defaultProps!=null)for(r in e.defaultProps)a[r]===void 0&&(a[r]=e.defaultProps[r]);return Cr(e,a,o,s,null)}function Cr(e,t,n,o,s){var r={type:e,props:t,
key:n,ref:o,__k:null,__:null,__b:0,__e:null,__c:null,constructor:void 0,__v:s??++Ec,__i:-1,__u:0};return s==null&&He.vnode!=null&&He.vnode(r),r}function Fr(e){return e.children}function Pr(e,t){this.props=e,this.context=t}function Mo(e,t){if(t==null)return e.__?Mo(e.__,e.__i+1):null;for(var n;t<e.__k.length;t++)if((n=e.__k[t])!=null&&n.__e!=null)
return n.__e;return typeof e.type=="function"?Mo(e):null}function Dh(e){if(e.__P&&e.__d){var t=e.__v,n=t.__e,o=[],s=[],r=In({},t);r.__v=t.__v+1,He.vnode&&He.vnode(r),fa(e.__P,r,t,e.__n,e.__P.namespaceURI,
32&t.__u?[n]:null,o,n??Mo(t),!!(32&t.__u),s),r.__v=t.__v,r.__.__k[r.__i]=r,Ic(o,r,s),t.__e=t.__=null,r.__e!=n&&Lc(r)}}function Lc(e){if((e=e.__)!=null&&e.__c!=null)return e.__e=e.__c.base=null,e.__k.some(
function(t){if(t!=null&&t.__e!=null)return e.__e=e.__c.base=t.__e}),Lc(e)}function Mc(e){(!e.__d&&(e.__d=!0)&&lo.push(e)&&!Ar.__r++||Oc!=He.debounceRendering)&&((Oc=He.debounceRendering)||Nc)(Ar)}function Ar(){
try{for(var e,t=1;lo.length;)lo.length>t&&lo.sort(Ac),e=lo.shift(),t=lo.length,Dh(e)}finally{lo.length=Ar.__r=0}}function Fc(e,t,n,o,s,r,a,i,c,u,m){var h,d,b,w,y,k,O=o&&o.__k||Nr,x=t.length;for(c=Ih(n,
t,O,c,x),h=0;h<x;h++)(b=n.__k[h])!=null&&(d=b.__i!=-1&&O[b.__i]||Er,b.__i=h,k=fa(e,b,d,s,r,a,i,c,u,m),w=b.__e,b.ref&&d.ref!=b.ref&&(d.ref&&da(d.ref,null,b),m.push(b.ref,b.__c||w,b)),y==null&&w!=null&&
(y=w),4&b.__u?(c=qc(b,c,e),d.__e&&(d.__e=null)):typeof b.type=="function"&&k!==void 0?c=k:w&&(c=w.nextSibling),b.__u&=-7);return n.__e=y,c}function Ih(e,t,n,o,s){var r,a,i,c,u,m=n.length,h=m,d=0;for(e.
__k=new Array(s),r=0;r<s;r++)(a=t[r])!=null&&typeof a!="boolean"&&typeof a!="function"?(typeof a=="string"||typeof a=="number"||typeof a=="bigint"||a.constructor==String?a=e.__k[r]=Cr(null,a,null,null,
null):Lr(a)?a=e.__k[r]=Cr(Fr,{children:a},null,null,null):a.constructor===void 0&&a.__b>0?a=e.__k[r]=Cr(a.type,a.props,a.key,a.ref?a.ref:null,a.__v):e.__k[r]=a,c=r+d,a.__=e,a.__b=e.__b+1,i=null,(u=a.__i=
Wh(a,n,c,h))!=-1&&(h--,(i=n[u])&&(i.__u|=2)),i==null||i.__v==null?(u==-1&&(s>m?d--:s<m&&d++),typeof a.type!="function"&&(a.__u|=4)):u!=c&&(u==c-1?d--:u==c+1?d++:(u>c?d--:d++,a.__u|=4))):e.__k[r]=null;
if(h)for(r=0;r<m;r++)(i=n[r])!=null&&(2&i.__u)==0&&(i.__e==o&&(o=Mo(i)),Bc(i,i));return o}function qc(e,t,n){var o,s;if(typeof e.type=="function"){for(o=e.__k,s=0;o&&s<o.length;s++)o[s]&&(o[s].__=e,t=
qc(o[s],t,n));return t}e.__e!=t&&(t&&e.type&&!t.parentNode&&(t=Mo(e)),t=n.insertBefore(e.__e,t||null));do t=t&&t.nextSibling;while(t!=null&&t.nodeType==8);return t}function Wh(e,t,n,o){var s,r,a,i=e.key,c=e.type,u=t[n],m=u!=null&&(2&u.__u)==0;if(u===null&&i==null||m&&i==u.key&&c==u.type)return n;if(o>(m?1:0)){for(s=n-1,r=n+1;s>=0||r<t.length;)if((u=t[a=s>=0?s--:
r++])!=null&&(2&u.__u)==0&&i==u.key&&c==u.type)return a}return-1}function Cc(e,t,n){t[0]=="-"?e.setProperty(t,n??""):e[t]=n==null?"":typeof n!="number"||qh.test(t)?n:n+"px"}function Or(e,t,n,o,s){var r,
a;e:if(t=="style")if(typeof n=="string")e.style.cssText=n;else{if(typeof o=="string"&&(e.style.cssText=o=""),o)for(t in o)n&&t in n||Cc(e.style,t,"");if(n)for(t in n)o&&n[t]==o[t]||Cc(e.style,t,n[t])}else if(t[0]==
"o"&&t[1]=="n")r=t!=(t=t.replace(Rc,"$1")),a=t.toLowerCase(),t=a in e||t=="onFocusOut"||t=="onFocusIn"?a.slice(2):t.slice(2),e.l||(e.l={}),e.l[t+r]=n,n?o?n[Us]=o[Us]:(n[Us]=ia,e.addEventListener(t,r?aa:
la,r)):e.removeEventListener(t,r?aa:la,r);else{if(s=="http://www.w3.org/2000/svg")t=t.replace(/xlink(H|:h)/,"h").replace(/sName$/,"s");else if(t!="width"&&t!="height"&&t!="href"&&t!="list"&&t!="form"&&
t!="tabIndex"&&t!="download"&&t!="rowSpan"&&t!="colSpan"&&t!="role"&&t!="popover"&&t in e)try{e[t]=n??"";break e}catch{}typeof n=="function"||(n==null||n===!1&&t[4]!="-"?e.removeAttribute(t):e.setAttribute(
t,t=="popover"&&n==1?"":n))}}function Pc(e){return function(t){if(this.l){var n=this.l[t.type+e];if(t[Mr]==null)t[Mr]=ia++;else if(t[Mr]<n[Us])return;return n(He.event?He.event(t):t)}}}function fa(e,t,n,o,s,r,a,i,c,u){
var m,h,d,b,w,y,k,O,x,N,T,z,F,re,Z,pe,K=t.type;if(t.constructor!==void 0)return null;128&n.__u&&(c=!!(32&n.__u),r=[i=t.__e=n.__e]),(m=He.__b)&&m(t);e:if(typeof K=="function"){h=a.length;try{if(x=t.props,
N=K.prototype&&K.prototype.render,T=(m=K.contextType)&&o[m.__c],z=m?T?T.props.value:m.__:o,n.__c?O=(d=t.__c=n.__c).__=d.__E:(N?t.__c=d=new K(x,z):(t.__c=d=new Pr(x,z),d.constructor=K,d.render=Hh),T&&T.
sub(d),d.state||(d.state={}),d.__n=o,b=d.__d=!0,d.__h=[],d._sb=[]),N&&d.__s==null&&(d.__s=d.state),N&&K.getDerivedStateFromProps!=null&&(d.__s==d.state&&(d.__s=In({},d.__s)),In(d.__s,K.getDerivedStateFromProps(
x,d.__s))),w=d.props,y=d.state,d.__v=t,b)N&&K.getDerivedStateFromProps==null&&d.componentWillMount!=null&&d.componentWillMount(),N&&d.componentDidMount!=null&&d.__h.push(d.componentDidMount);else{if(N&&
K.getDerivedStateFromProps==null&&x!==w&&d.componentWillReceiveProps!=null&&d.componentWillReceiveProps(x,z),t.__v==n.__v||!d.__e&&d.shouldComponentUpdate!=null&&d.shouldComponentUpdate(x,d.__s,z)===!1){
t.__v!=n.__v&&(d.props=x,d.state=d.__s,d.__d=!1),t.__e=n.__e,t.__k=n.__k,t.__k.some(function(R){R&&(R.__=t)}),Nr.push.apply(d.__h,d._sb),d._sb=[],d.__h.length&&a.push(d),i=Mo(n);break e}d.componentWillUpdate!=
null&&d.componentWillUpdate(x,d.__s,z),N&&d.componentDidUpdate!=null&&d.__h.push(function(){d.componentDidUpdate(w,y,k)})}if(d.context=z,d.props=x,d.__P=e,d.__e=!1,F=He.__r,re=0,N)d.state=d.__s,d.__d=
!1,F&&F(t),m=d.render(d.props,d.state,d.context),Nr.push.apply(d.__h,d._sb),d._sb=[];else do d.__d=!1,F&&F(t),m=d.render(d.props,d.state,d.context),d.state=d.__s;while(d.__d&&++re<25);d.state=d.__s,d.
getChildContext!=null&&(o=In(In({},o),d.getChildContext())),N&&!b&&d.getSnapshotBeforeUpdate!=null&&(k=d.getSnapshotBeforeUpdate(w,y)),Z=m!=null&&m.type===Fr&&m.key==null?Wc(m.props.children):m,i=Fc(e,
Lr(Z)?Z:[Z],t,n,o,s,r,a,i,c,u),d.base=t.__e,t.__u&=-161,d.__h.length&&a.push(d),O&&(d.__E=d.__=null)}catch(R){if(a.length=h,t.__v=null,c||r!=null){if(R.then){for(t.__u|=c?160:128;i&&i.nodeType==8&&i.nextSibling;)
i=i.nextSibling;r!=null&&(r[r.indexOf(i)]=null),t.__e=i}else if(r!=null)for(pe=r.length;pe--;)ca(r[pe])}else t.__e=n.__e;t.__k==null&&(t.__k=n.__k||[]),R.then||Dc(t),He.__e(R,t,n)}}else r==null&&t.__v==
n.__v?(t.__k=n.__k,t.__e=n.__e):i=t.__e=Bh(n.__e,t,n,o,s,r,a,c,u);return(m=He.diffed)&&m(t),128&t.__u?void 0:i}function Dc(e){e&&(e.__c&&(e.__c.__e=!0),e.__k&&e.__k.some(Dc))}function Ic(e,t,n){for(var o=0;o<
n.length;o++)da(n[o],n[++o],n[++o]);He.__c&&He.__c(t,e),e.some(function(s){try{e=s.__h,s.__h=[],e.some(function(r){r.call(s)})}catch(r){He.__e(r,s.__v)}})}function Wc(e){return typeof e!="object"||e==
null||e.__b>0?e:Lr(e)?e.map(Wc):e.constructor!==void 0?null:In({},e)}function Bh(e,t,n,o,s,r,a,i,c){var u,m,h,d,b,w,y,k=n.props||Er,O=t.props,x=t.type;if(x=="svg"?s="http://www.w3.org/2000/svg":x=="ma\
th"?s="http://www.w3.org/1998/Math/MathML":s||(s="http://www.w3.org/1999/xhtml"),r!=null){for(u=0;u<r.length;u++)if((b=r[u])&&"setAttribute"in b==!!x&&(x?b.localName==x:b.nodeType==3)){e=b,r[u]=null;break}}
if(e==null){if(x==null)return document.createTextNode(O);e=document.createElementNS(s,x,O.is&&O),i&&(He.__m&&He.__m(t,r),i=!1),r=null}if(x==null)k===O||i&&e.data==O||(e.data=O);else{if(r=x=="textarea"&&
O.defaultValue!=null?null:r&&Rr.call(e.childNodes),!i&&r!=null)for(k={},u=0;u<e.attributes.length;u++)k[(b=e.attributes[u]).name]=b.value;for(u in k)b=k[u],u=="dangerouslySetInnerHTML"?h=b:u=="childre\
n"||u in O||u=="value"&&"defaultValue"in O||u=="checked"&&"defaultChecked"in O||Or(e,u,null,b,s);for(u in O)b=O[u],u=="children"?d=b:u=="dangerouslySetInnerHTML"?m=b:u=="value"?w=b:u=="checked"?y=b:i&&
typeof b!="function"||k[u]===b||Or(e,u,b,k[u],s);if(m)i||h&&(m.__html==h.__html||m.__html==e.innerHTML)||(e.innerHTML=m.__html),t.__k=[];else if(h&&(e.innerHTML=""),Fc(t.type=="template"?e.content:e,Lr(
d)?d:[d],t,n,o,x=="foreignObject"?"http://www.w3.org/1999/xhtml":s,r,a,r?r[0]:n.__k&&Mo(n,0),i,c),r!=null)for(u=r.length;u--;)ca(r[u]);i&&x!="textarea"||(u="value",x=="progress"&&w==null?e.removeAttribute(
"value"):w!=null&&(w!==e[u]||x=="progress"&&!w||x=="option"&&w!=k[u])&&Or(e,u,w,k[u],s),u="checked",y!=null&&y!=e[u]&&Or(e,u,y,k[u],s))}return e}function da(e,t,n){try{if(typeof e=="function"){var o=typeof e.
__u=="function";o&&e.__u(),o&&t==null||(e.__u=e(t))}else e.current=t}catch(s){He.__e(s,n)}}function Bc(e,t,n){var o,s;if(He.unmount&&He.unmount(e),(o=e.ref)&&(o.current&&o.current!=e.__e||da(o,null,t)),
(o=e.__c)!=null){if(o.componentWillUnmount)try{o.componentWillUnmount()}catch(r){He.__e(r,t)}o.base=o.__P=o.__n=null}if(o=e.__k)for(s=0;s<o.length;s++)o[s]&&Bc(o[s],t,n||typeof e.type!="function");n||
ca(e.__e),e.__c=e.__=e.__e=void 0}function Hh(e,t,n){return this.constructor(e,n)}function Hc(e,t,n){var o,s,r,a;t==document&&(t=document.documentElement),He.__&&He.__(e,t),s=(o=typeof n=="function")?
null:n&&n.__k||t.__k,r=[],a=[],fa(t,e=(!o&&n||t).__k=ua(Fr,null,[e]),s||Er,Er,t.namespaceURI,!o&&n?[n]:s?null:t.firstChild?Rr.call(t.childNodes):null,r,!o&&n?n:s?s.__e:t.firstChild,o,a),Ic(r,e,a),e.props.
children=null}Rr=Nr.slice,He={__e:function(e,t,n,o){for(var s,r,a;t=t.__;)if((s=t.__c)&&!s.__)try{if((r=s.constructor)&&r.getDerivedStateFromError!=null&&(s.setState(r.getDerivedStateFromError(e)),a=s.__d),s.componentDidCatch!=
null&&(s.componentDidCatch(e,o||{}),a=s.__d),a)return s.__E=s}catch(i){e=i}throw e}},Ec=0,Lh=function(e){return e!=null&&e.constructor===void 0},Pr.prototype.setState=function(e,t){var n;n=this.__s!=null&&
this.__s!=this.state?this.__s:this.__s=In({},this.state),typeof e=="function"&&(e=e(In({},n),this.props)),e&&In(n,e),e!=null&&this.__v&&(t&&this._sb.push(t),Mc(this))},Pr.prototype.forceUpdate=function(e){
this.__v&&(this.__e=!0,e&&this.__h.push(e),Mc(this))},Pr.prototype.render=Fr,lo=[],Nc=typeof Promise=="function"?Promise.prototype.then.bind(Promise.resolve()):setTimeout,Ac=function(e,t){return e.__v.
__b-t.__v.__b},Ar.__r=0,ra=Math.random().toString(8),Mr="__d"+ra,Us="__a"+ra,Rc=/(PointerCapture)$|Capture$/i,ia=0,la=Pc(!1),aa=Pc(!0),Fh=0;var Co,et,pa,jc,Dr=0,Yc=[],dt=He,zc=dt.__b,Uc=dt.__r,Vc=dt.diffed,Jc=dt.__c,Gc=dt.unmount,Qc=dt.__;function Vs(e,t){dt.__h&&dt.__h(et,e,Dr||t),Dr=0;var n=et.__H||(et.__H={__:[],__h:[]});return e>=n.__.
length&&n.__.push({}),n.__[e]}function W(e){return Dr=1,jh(Xc,e)}function jh(e,t,n){var o=Vs(Co++,2);if(o.t=e,!o.__c&&(o.__=[n?n(t):Xc(void 0,t),function(i){var c=o.__N?o.__N[0]:o.__[0],u=o.t(c,i);c!==
u&&(o.__N=[u,o.__[1]],o.__c.setState({}))}],o.__c=et,!et.__f)){var s=function(i,c,u){if(!o.__c.__H)return!0;var m=!1,h=o.__c.props!==i;if(o.__c.__H.__.some(function(b){if(b.__N){m=!0;var w=b.__[0];b.__=
b.__N,b.__N=void 0,w!==b.__[0]&&(h=!0)}}),r){var d=r.call(this,i,c,u);return m?d||h:d}return!m||h};et.__f=!0;var r=et.shouldComponentUpdate,a=et.componentWillUpdate;et.componentWillUpdate=function(i,c,u){
if(this.__e){var m=r;r=void 0,s(i,c,u),r=m}a&&a.call(this,i,c,u)},et.shouldComponentUpdate=s}return o.__N||o.__}function Et(e,t){var n=Vs(Co++,3);!dt.__s&&ha(n.__H,t)&&(n.__=e,n.u=t,et.__H.__h.push(n))}
function Oe(e,t){var n=Vs(Co++,4);!dt.__s&&ha(n.__H,t)&&(n.__=e,n.u=t,et.__h.push(n))}function de(e){return Dr=5,je(function(){return{current:e}},[])}function je(e,t){var n=Vs(Co++,7);return ha(n.__H,t)&&(n.__=e(),n.__H=t,n.__h=e),n.__}function Zc(e){var t=Vs(Co++,10),n=W();return t.__=e,et.componentDidCatch||(et.componentDidCatch=function(o,s){t.__&&t.__(o,s),n[1](o)}),[n[0],function(){n[1](void 0)}]}function zh(){for(var e;e=Yc.shift();){var t=e.__H;if(e.__P&&t)try{t.__h.some(qr),t.__h.some(ma),t.__h=[]}catch(n){t.__h=[],dt.__e(n,e.__v)}}}dt.__b=function(e){et=null,zc&&zc(e)},dt.__=function(e,t){
e&&t.__k&&t.__k.__m&&(e.__m=t.__k.__m),Qc&&Qc(e,t)},dt.__r=function(e){Uc&&Uc(e),Co=0;var t=(et=e.__c).__H;t&&(pa===et?(t.__h=[],et.__h=[],t.__.some(function(n){n.__N&&(n.__=n.__N),n.u=n.__N=void 0})):
(t.__h.some(qr),t.__h.some(ma),t.__h=[],Co=0)),pa=et},dt.diffed=function(e){Vc&&Vc(e);var t=e.__c;t&&t.__H&&(t.__H.__h.length&&(Yc.push(t)!==1&&jc===dt.requestAnimationFrame||((jc=dt.requestAnimationFrame)||
Uh)(zh)),t.__H.__.some(function(n){n.u&&(n.__H=n.u,n.u=void 0)})),pa=et=null},dt.__c=function(e,t){t.some(function(n){try{n.__h.some(qr),n.__h=n.__h.filter(function(o){return!o.__||ma(o)})}catch(o){t.
some(function(s){s.__h&&(s.__h=[])}),t=[],dt.__e(o,n.__v)}}),Jc&&Jc(e,t)},dt.unmount=function(e){Gc&&Gc(e);var t,n=e.__c;n&&n.__H&&(n.__H.__.some(function(o){try{qr(o)}catch(s){t=s}}),n.__H=void 0,t&&
dt.__e(t,n.__v))};var Kc=typeof requestAnimationFrame=="function";function Uh(e){var t,n=function(){clearTimeout(o),Kc&&cancelAnimationFrame(t),setTimeout(e)},o=setTimeout(n,35);Kc&&(t=requestAnimationFrame(
n))}function qr(e){var t=et,n=e.__c;typeof n=="function"&&(e.__c=void 0,n()),et=t}function ma(e){var t=et;e.__c=e.__(),et=t}function ha(e,t){return!e||e.length!==t.length||t.some(function(n,o){return n!==
e[o]})}function Xc(e,t){return typeof t=="function"?t(e):t}var tu=new URL("../../api/v1/",import.meta.url),$a=`pogod ${tu.pathname}`,Vh=1e4,Po=new EventTarget,Ge={name:"",role:"",session:!1,tokens:!1},Wn=class extends Error{constructor(t,n,o=0){super(n),this.
status=t,this.count=o}};function rt(e){return e instanceof Wn?e:new Wn(0,String(e))}function Wr(){return Ge.role==="read"||tt()}function tt(){return Ge.role==="operate"||Ge.role==="admin"}function le(e,t){
let o=Object.entries(t).filter(([,s])=>s!==void 0&&s!=="").map(([s,r])=>`${s}=${encodeURIComponent(String(r))}`).join("&");return o?`${e}?${o}`:e}function ae(...e){return e.map(encodeURIComponent).join(
"/")}function Cn(e,t){let n=AbortSignal.timeout(Vh);return ga("GET",e,{signal:t?AbortSignal.any([t,n]):n})}async function ye(e,t,n){let o={body:typeof n=="object"?JSON.stringify(n):n};try{return await ga(
e,t,o)}catch(s){if(rt(s).status!==419)throw s;return await wa(),ga(e,t,o)}}function ao(){Po.dispatchEvent(new Event("change"))}async function ga(e,t,n){if(/\/\.\.?(?:[/?]|$)/.test(t))throw new Wn(400,
'A browser cannot ask for the names "." and "..".');let o=new Headers({Accept:"application/json"}),s=ba();s&&o.set("Authorization",`Bearer ${s}`),e==="GET"?Jh(o):(o.set("Content-Type","application/jso\
n"),Ge.csrf_token&&o.set("X-CSRF-TOKEN",Ge.csrf_token));let r=e==="GET"?"":" The change may have been made: look before you try again.",a;try{a=await fetch(new URL(t,tu),{...n,method:e,headers:o})}catch{
throw new Wn(0,`The node does not answer.${r}`)}let i=await a.json().catch(()=>{});if(a.ok&&(i!==void 0||a.status===204))return i;[401,403].includes(a.status)&&t!=="session"&&Po.dispatchEvent(new Event(
"refused"));let c=i?.message??`The answer (${a.status}) is not one of pogod's.`,u=r&&a.status>=500?`${String(c).replace(/\.$/,"")}.${r}`:c;throw new Wn(a.status,i?.detail??u,i?.count)}function Jh(e){let t=`${eu(
16)}-${eu(8)}`;e.set("traceparent",`00-${t}-00`),e.set("sentry-trace",`${t}-0`)}function eu(e){return Array.from(crypto.getRandomValues(new Uint8Array(e)),t=>t.toString(16).padStart(2,"0")).join("")}var Ir="";
function ba(){try{return localStorage.getItem($a)??Ir}catch{return Ir}}function _a(e){Ir="";try{e?localStorage.setItem($a,e):localStorage.removeItem($a)}catch{Ir=e}}async function wa(){let e=ba();try{
Ge=await Cn("session")}catch(t){if(rt(t).status!==401||!e)throw t;ba()===e&&_a(""),Ge=await Cn("session")}return Ge}async function nu(e){let t=await ye("POST","session",e);_a(t.secret)}async function ou(){
try{await ye("DELETE","session")}finally{_a("")}}function M(e,t={}){return le(`#/${e}`,t)}function Qe({queue:e,id:t}){return M("job",{queue:e,id:t})}function ya(){let[,e="",t=""]=/^#\/([^?]*)\??(.*)$/.exec(location.hash)??[];return{view:e,params:Object.
fromEntries(new URLSearchParams(t))}}function we(e){let{view:t,params:n}=ya();return M(t,{...n,...e})}function io(e){location.hash=e}function Eo(e){location.replace(e)}function su(){let[e,t]=W(ya);return Et(
()=>{let n=()=>t(ya());return addEventListener("hashchange",n),n(),()=>removeEventListener("hashchange",n)},[]),e}function Js(e){let t;return()=>t??=e()}var Gh=Js(()=>new Intl.NumberFormat("en")),Qh=Js(()=>new Intl.NumberFormat("en",{notation:"compact",maximumSignificantDigits:3})),ru=Js(()=>new Intl.DateTimeFormat(
"en-GB",{day:"numeric",month:"short",hour:"2-digit",minute:"2-digit",second:"2-digit",timeZoneName:"short"})),Kh=Js(()=>new Intl.DateTimeFormat("en-GB",{hour:"2-digit",minute:"2-digit"})),Yh=Js(()=>new Intl.
DateTimeFormat("en-GB",{weekday:"short",day:"numeric"})),ie="\u2013",C=e=>Gh().format(e),Bn=e=>Qh().format(e);function nt(e){return e===null?ie:e>0&&e<.01?"<0.01":e>=100?C(Math.round(e)):String(Number(
e.toFixed(e>=10?1:2)))}function q(e,t,n=`${t}s`){return`${C(e)} ${e===1?t:n}`}function Yt(e){let t=Math.min(Math.floor(Math.log2(Math.max(e,1))/10),4);return`${nt(e/1024**t)} ${["B","KiB","MiB","GiB",
"TiB"][t]}`}function No(e){return e>0&&e<.01?"<1%":`${Math.floor(e*100+1e-9)}%`}function se(e){return e===null?ie:e<.001?"<1 ms":e<.9995?`${nt(Math.round(e*1e4)/10)} ms`:e<59.95?`${nt(Math.round(e*10)/
10)} s`:Pe(Math.round(e))}function Pe(e){let t=Math.max(Math.floor(e),0),n=(o,s,r,a)=>{let i=Math.floor(t%o/r);return`${Math.floor(t/o)} ${s}${i&&t<10*o?` ${i} ${a}`:""}`};return t<60?`${t} s`:t<3600?
n(60,"min",1,"s"):t<86400?n(3600,"h",60,"min"):n(86400,"d",3600,"h")}var va=0;function lu(e){let t=Date.parse(e)-Date.now();Math.abs(t-va)>3e3&&(va=t)}var lt=()=>(Date.now()+va)/1e3,E=e=>Date.parse(e)/
1e3,at=e=>Pe(lt()-E(e));function Hn(e){let t=lt()-E(e);return Math.abs(t)<1?t>0?"just now":"now":t>0?`${Pe(t).split(" ",2).join(" ")} ago`:`in ${Pe(t>-60?-t:Math.floor(-t/60)*60)}`}var Br=()=>ru().formatToParts().
find(({type:e})=>e==="timeZoneName")?.value??"",Se=e=>ru().format(e*1e3),Gs=e=>Kh().format(e*1e3),au=e=>Yh().format(e*1e3);function he(e){let t=/^(?!pogo)[a-z]+[ ,]/.test(e)?e[0].toUpperCase()+e.slice(
1):e;return/[.!?]$/.test(t)||!t?t:`${t}.`}function Pn(e){return e.split(`
`,1)[0].replace(/^Laravel: /,"").replace(/ in \/\S*\/(?=[^/\s]+:(?:\d+|‹…›)$)/," in ")}function fs(e){return Pn(e).replace(/^(?:\w+\\)+(?=\w+(?:: | in |$))/,"")}var St={ready:"Ready",delayed:"De\
layed",reserved:"Running",failed:"Failed",completed:"Completed"};var Zh=1e4,Xh=350,ka=!1,xa=0,Qs=()=>history.state??{};function Hr(e){history.replaceState({...Qs(),...e},"")}function iu(e,t){let n=de(null),o=de(t);return Oe(()=>(o.current!==t&&(n.current?.contains(
document.activeElement)||n.current?.focus({preventScroll:!0}),scrollTo(0,0)),o.current=t,Qs().top===void 0?void 0:e$(Qs())),[e]),n}function e$({top:e=0,link:t}){let n=new AbortController,o=new ResizeObserver(
a),s=setTimeout(r,Zh);function r(){ka=!1,clearTimeout(s),o.disconnect(),n.abort()}function a(){scrollTo(0,e);let c=[...document.querySelector("main")?.getElementsByTagName("a")??[]].find(({hash:u})=>u===
t);c?.focus({preventScroll:!0}),scrollY>=e-1&&(c||!t)&&r()}ka=!0;for(let i of["wheel","pointerdown","keydown"])addEventListener(i,r,{signal:n.signal,passive:!0});return o.observe(document.body),r}function t$({
target:e}){let t=e instanceof Element?e.closest("a"):null;t&&Hr({top:scrollY,link:t.closest("main")?t.hash:void 0})}function n$(){clearTimeout(xa),ka||(xa=setTimeout(()=>Hr({top:scrollY,link:void 0}),
Xh))}history.scrollRestoration="manual";addEventListener("click",t$);addEventListener("scroll",n$,{passive:!0});addEventListener("popstate",()=>clearTimeout(xa));var be=2e3,Te=5e3,ze=15e3;function Sa(e,t){let n=new AbortController,o=0;async function s(i){clearTimeout(o),n.abort();let{signal:c}=n=new AbortController;(i||!document.hidden)&&await e(c,i),c.aborted||
(o=setTimeout(s,t,!1))}let r=()=>s(!0),a=()=>document.hidden||s(!1);return Po.addEventListener("change",r),document.addEventListener("visibilitychange",a),s(!0),()=>{clearTimeout(o),n.abort(),Po.removeEventListener(
"change",r),document.removeEventListener("visibilitychange",a)}}var o$=0;function Ta(e){Oe(()=>{let t=n=>document.querySelector("main")?.setAttribute("aria-busy",String((o$+=n)>0));return t(Number(e)),
()=>t(-Number(e))},[e])}function B(e,t){let[n,o]=W({});return Ta(e!==""&&n.path!==e),Oe(()=>{if(e)return Sa(async s=>{try{let r=await Cn(e,s);s.aborted||o({path:e,data:r})}catch(r){if(s.aborted)return;
let a=rt(r);o(i=>({path:e,data:i.path===e?i.data:void 0,problem:a}))}},t)},[e,t]),e?n:{}}function cu(){let[,e]=W(0);Oe(()=>{let t=setInterval(()=>document.hidden||e(n=>n+1),1e3);return()=>clearInterval(
t)},[])}function ds(e){return e?matchMedia("(hover: hover)").matches&&e.matches(":hover")||!!e.querySelector(":focus-visible"):!1}var fu=function(e,t,n,o){var s;t[0]=0;for(var r=1;r<t.length;r++){var a=t[r++],i=t[r]?(t[0]|=a?1:2,n[t[r++]]):t[++r];a===3?o[0]=i:a===4?o[1]=Object.assign(o[1]||{},i):a===5?(o[1]=o[1]||{})[t[++r]]=i:a===
6?o[1][t[++r]]+=i+"":a?(s=e.apply(i,fu(e,i,n,["",null])),o.push(s),i[0]?t[0]|=2:(t[r-2]=0,t[r]=s)):o.push(i)}return o},uu=new Map;function du(e){var t=uu.get(this);return t||(t=new Map,uu.set(this,t)),
(t=fu(this,t.get(e)||(t.set(e,t=(function(n){for(var o,s,r=1,a="",i="",c=[0],u=function(d){r===1&&(d||(a=a.replace(/^\s*\n\s*|\s*\n\s*$/g,"")))?c.push(0,d,a):r===3&&(d||a)?(c.push(3,d,a),r=2):r===2&&a===
"..."&&d?c.push(4,d,0):r===2&&a&&!d?c.push(5,0,!0,a):r>=5&&((a||!d&&r===5)&&(c.push(r,0,a,s),r=6),d&&(c.push(r,d,0,s),r=6)),a=""},m=0;m<n.length;m++){m&&(r===1&&u(),u(m));for(var h=0;h<n[m].length;h++)
o=n[m][h],r===1?o==="<"?(u(),c=[c],r=3):a+=o:r===4?a==="--"&&o===">"?(r=1,a=""):a=o+a[0]:i?o===i?i="":a+=o:o==='"'||o==="'"?i=o:o===">"?(u(),r=1):r&&(o==="="?(r=5,s=a,a=""):o==="/"&&(r<5||n[m][h+1]===
">")?(u(),r===3&&(c=c[0]),r=c,(c=c[0]).push(2,0,r),r=0):o===" "||o==="	"||o===`
`||o==="\r"?(u(),r=2):a+=o),r===3&&a==="!--"&&(r=4,c=c[0])}return u(),c})(e)),t),arguments,[])).length>1?t:t[0]}var l=du.bind(ua);var s$={overview:"M1.5 8.5h3l2-5.5 3 10 2-4.5h3",pages:"M2 3h12v10H2zM2 6h12M4.25 4.5h.01",queues:"M2.5 4h11M2.5 8h8M2.5 12h5",jobs:"M2.5 3.5h11v9h-11zM5.5 8l2 2 3-4",names:"M2.5 2.5h5l6 6-5 5-6-6zM5.\
5 5.5h.01",batches:"M8 2l6 3-6 3-6-3zM2 8l6 3 6-3M2 11l6 3 6-3",schedules:"M8 2a6 6 0 100 12A6 6 0 008 2zM8 5v3l2 1.5",locks:"M3.5 7h9v6.5h-9zM5.5 7V5a2.5 2.5 0 015 0v2M8 9.75v1",workers:"M4 4h8v8H4zM\
6.5 1.5V4M9.5 1.5V4M6.5 12v2.5M9.5 12v2.5M1.5 6.5H4M1.5 9.5H4M12 6.5h2.5M12 9.5h2.5",channels:"M8 8h.01M5.5 5.5a3.5 3.5 0 000 5M10.5 5.5a3.5 3.5 0 010 5M3.4 3.4a6.5 6.5 0 000 9.2M12.6 3.4a6.5 6.5 0 01\
0 9.2",cluster:"M2.5 2.5h11v4.5h-11zM2.5 9h11v4.5h-11zM5 4.75h.01M5 11.25h.01",good:"M8 2a6 6 0 100 12A6 6 0 008 2zM5.5 8.2l1.8 1.8 3.2-3.8",warn:"M8 2.2l6.3 11H1.7zM8 6.5v3M8 11.4h.01",bad:"M8 2a6 6 \
0 100 12A6 6 0 008 2zM8 5v3.5M8 10.8h.01",calm:"M8 2a6 6 0 100 12A6 6 0 008 2zM8 7.5V11M8 5.2h.01",close:"M4.5 4.5l7 7M11.5 4.5l-7 7",delete:"M3 4.5h10M6.5 4.5v-2h3v2M4.5 4.5l.5 9h6l.5-9",theme:"M8 2a\
6 6 0 100 12A6 6 0 008 2zM8 2v12M8 6l3-3M8 9.5l5-5M8 13l5.8-5.8"};function zt({name:e}){return l`<svg class="icon" viewBox="0 0 16 16" aria-hidden="true"><path d=${s$[e]} /></svg>`}var jr=()=>{},pu=()=>{};function jn(e){pu({content:e})}function co(e){jr(e)}function mu(){let[e,t]=W(void 0),[n,o]=W(void 0),s=de(null);[jr,pu]=[t,o],Et(()=>{let i=e&&!e.bad?setTimeout(t,8e3,void 0):0;
return()=>clearTimeout(i)},[e]);let r=()=>s.current?.close();return Oe(()=>(n&&s.current?.showModal(),addEventListener("hashchange",r),()=>removeEventListener("hashchange",r)),[n]),l`<dialog ref=${s} aria-labelledby="question" onClose=${()=>s.
current?.open||o(void 0)}>${n?.content(r)}</dialog>
		<div class="messages" role="status">
			${e&&l`<div class="message ${e.bad?"bad":""}">
				<${zt} name=${e.bad?"bad":"good"} />
				<span>${e.text} ${e.href&&l`<a href=${e.href}>Show the job</a>`}</span>
				<button class="plain" aria-label="Dismiss" onClick=${()=>t(void 0)}>
					<${zt} name="close" />
				</button>
			</div>`}
		</div>`}function ot({verb:e,of:t,act:n,ask:o,style:s,children:r}){let[a,i]=W(!1);if(!tt())return null;async function c(){if(!a){i(!0);try{jr(await n())}catch(m){jr({text:he(rt(m).message),bad:!0})}i(
!1),ao()}}let u=m=>l`<h2 id="question">${o?.[0]}</h2>
		<p>${o?.[1]}</p>
		<div class="actions">
			<button onClick=${m}>${o?.[2]??"Keep it"}</button>
			<button class=${s==="primary"?s:"danger"} onClick=${()=>(m(),c())}>${e}</button>
		</div>`;return l`<button class=${s} aria-label=${t&&`${e} ${t}`} title=${r?e:void 0}
			aria-disabled=${a} onClick=${o?()=>jn(u):c}>
		${r??e}
	</button>`}function Ks({kind:e,name:t,paused:n,style:o}){return l`<${ot} verb=${n?"Resume":"Pause"} of=${t} act=${async()=>(await ye("POST",ae(e,t,n?"resume":"pause")),{text:n?`Resumed ${t}.`:`Paused\
 ${t}. What runs now will finish.`})} style=${o} />`}function $e({title:e,above:t,badge:n,children:o}){return Et(()=>{document.title=`${e} \xB7 ${Ge.application?.name??"pogod"}`},[e]),l`<header class="heading">
		<div class="title">
			${t&&l`<a class="above" href=${t[1]}>${t[0]}</a>`}
			<div><h1><bdi>${e}</bdi></h1>${n}</div>
		</div>
		<div class="actions">${o}</div>
	</header>`}function L({title:e,aside:t,children:n}){return l`<section class="card">
		${e&&l`<header><h2>${e}</h2><div class="aside">${t}</div></header>`} ${n}
	</section>`}function Ee({label:e,value:t,note:n,href:o,tone:s}){return l`<${o?"a":"div"} class="figure" href=${o}>
		<span class="label">${e}</span>
		<span class="value ${s??""}">${t}</span>
		<span class="note">${n}</span>
	<//>`}function ce({tone:e="calm",children:t}){return l`<span class="badge ${e}">${t}</span>`}function ee({title:e,children:t}){return l`<div class="empty"><strong>${e}</strong><p>${t}</p></div>`}function G({
tone:e,children:t}){return l`<div class="callout ${e}"><${zt} name=${e} /><div>${t}</div></div>`}function te({of:e}){return e.problem?l`<${G} tone="bad">${he(e.problem.message)}<//>`:l`<div class="loading"></div>`}
function ue({at:e}){return e?l`<time datetime=${e} title=${Se(E(e))}>${Hn(e)}</time>`:ie}function ft({name:e}){let t=/^[\w\\]+$/.test(e)?e.lastIndexOf("\\")+1:0;return l`<bdi><span class="namespace">${e.
slice(0,t)}</span>${e.slice(t)}</bdi>`}function hu({tags:e}){return e.map(t=>l`<a class="tag" href=${M("jobs",{tag:t})}>${t}</a>`)}function zn({n:e,href:t,label:n,tone:o}){return e===0?l`<span class="faint">0</span>`:
l`<a class="count ${o??""}" href=${t} aria-label="${C(e)} ${n}">${C(e)}</a>`}function Zt({rows:e}){let t=e.filter(([,n])=>n||n===0);return l`<dl class="facts">${t.map(([n,o])=>l`<dt>${n}</dt><dd>${o}</dd>`)}</dl>`}
function Ao({label:e,children:t}){return l`<pre tabindex="0" role="group" aria-label=${e}>${t}</pre>`}function En({label:e,options:t,param:n,value:o}){return l`<div class="choice" role="group" aria-label=${e}>
		${t.map(([s,r])=>l`
			<a href=${we({[n]:s,from:""})} aria-current=${s===o}>${r}</a>
		`)}
	</div>`}function Tt({label:e,param:t="match",page:n="from",value:o=""}){let[s,r]=W(o),a=de(0);Et(()=>r(c=>c.trim()===o?c:o),[o]),Et(()=>()=>clearTimeout(a.current),[]);function i({currentTarget:{value:c}}){
r(c),clearTimeout(a.current);let u=Object.fromEntries([n].flat().map(m=>[m,""]));a.current=setTimeout(()=>Eo(we({[t]:c.trim(),...u})),150)}return l`<input type="search" aria-label=${e} placeholder=${e} value=${s} onInput=${i} />`}
function ps(e,t=""){return e.toLowerCase().includes(t.toLowerCase())}function Ro(e){try{return e(localStorage)??null}catch{return null}}var Ma=new URL("icon.svg",import.meta.url).href,r$=new Map([["pages","pages"],["schedules","schedules"],["locks","locks"],["channels","websockets"]]);function $u({entry:e,overview:t,away:n,onSignOut:o}){
let s=de(null);Oe(()=>{let h=s.current?.querySelector("[aria-current]");s.current?.scrollTo((h?.offsetLeft??0)-100,0)},[e,!t]);let r=t?.troubled_tasks?.total??0,a=[["","Overview"],["pages","Pages",t?.
pages.failing,"failed lately"],["queues","Queues"],["jobs","Jobs",t?.jobs.failed,"failed"],["names","Job classes"],["batches","Batches"],["schedules","Schedules",t&&t.schedules.failing_total+r,"failin\
g"],["locks","Locks"],["workers","Workers"],["channels","Channels"],["cluster","Cluster",t?.nodes.down.length,"down"]],{application:i}=Ge,c=a.filter(([h,,d])=>h===e||d||l$(h,t)),u=Ge.name==="anyone"?t?.
node.mode:Ge.name,m=()=>ou().then(o,o);return l`<nav class="navigation" aria-label="Views">
		<a class="brand" href=${M("")}>
			<img src=${Ma} alt="" width="24" height="24" />
			<span>${i?.name??"pogod"}</span>
		</a>
		<ul ref=${s}>
			${c.map(([h,d,b,w])=>l`<li>
				<a href=${M(h)} aria-current=${h===e?"page":void 0}>
					<${zt} name=${h||"overview"} />
					${d}
					${!!b&&l`<span class="wrong">${Bn(b)}<span class="unseen"> ${w}</span></span>`}
				</a>
			</li>`)}
		</ul>
		<div class="about">
			<div class="who">
				${t&&l`<p class="live ${n?"bad":"good"}" title="pogod ${t.node.version}">
					${t.node.name}
				</p>`}
				<p>${u}${Ge.role==="read"&&" \xB7 read only"}</p>
				${i&&/^https?:/.test(i.url)&&l`
					<p><a href=${i.url}>To the application</a></p>
				`}
			</div>
			${Ge.session&&l`<button class="link" onClick=${m}>Sign out</button>`}
			<${a$} />
		</div>
	</nav>`}function l$(e,t){if(e==="batches")return!!Ge.batches;let n=r$.get(e);return!n||!!t&&(t.uses?.[n]??!0)}var Oa="pogod theme",Ca=matchMedia("(prefers-color-scheme: dark)");function gu(e){document.
documentElement.dataset.theme=e??(Ca.matches?"dark":"light"),dispatchEvent(new Event("theme"))}var bu=()=>gu(Ro(e=>e.getItem(Oa)));Ca.addEventListener("change",bu);bu();function a$(){let[,e]=W(""),t=document.
documentElement.dataset.theme==="dark"?"light":"dark";function n(){let o=t==="dark"===Ca.matches;Ro(s=>o?s.removeItem(Oa):s.setItem(Oa,t)),gu(t),e(t)}return l`<button class="plain" aria-label="Use ${t} colours" title="Use ${t} colours" onClick=${n}>
		<${zt} name="theme" />
	</button>`}function ve({label:e,columns:t,rows:n,id:o,order:s}){let r=t.filter(h=>h!==!1),a=de(null),i=de(new Map),c=h=>i.current.get(o(h))??i.current.size,u=ds(a.current)?[...n].sort((h,d)=>c(h)-c(d)):n;i.current=
new Map(u.map((h,d)=>[o(h),d]));let m=r.map(h=>l`
		<th scope="col" class=${h.style} aria-sort=${h.order&&h.order===s?"descending":void 0}>
			${h.order?l`<a href=${we({order:h.order})}>${h.title}</a>`:l`<span>${h.title}</span>`}
		</th>
	`);return l`<table aria-label=${e}>
		<thead>
			<tr>${m}</tr>
		</thead>
		<tbody ref=${a}>
			${u.map(h=>l`<tr key=${o(h)}>
				${r.map(d=>l`<td class=${d.style}>${d.cell(h)}</td>`)}
			</tr>`)}
		</tbody>
	</table>`}var it=50;function Nt(e){return/^\d{1,9}$/.test(e.from??"")?Number(e.from):0}function At({from:e,total:t,param:n="from",size:o=it}){if(t<=o&&e===0)return null;let s=Math.min(e+o,t);return l`<footer>
		<span>${C(Math.min(e+1,s))} to ${C(s)} of ${C(t)}</span>
		<div class="actions">
			${e>0&&l`
				<a class="button" href=${we({[n]:Math.max(e-o,0)||""})}>Previous</a>
			`}
			${s<t&&l`<a class="button" href=${we({[n]:s})}>Next</a>`}
		</div>
	</footer>`}function _u({cancelled_at:e,finished_at:t,pending:n,failed:o}){return e?["Cancelled","warn"]:o>0&&n<=o?["Failed","bad"]:t?["Finished","good"]:["Running","accent"]}function i$({batch:{id:e,name:t,cancelled_at:n,
finished_at:o}}){let s=async()=>(await ye("POST",ae("batches",e,"cancel")),{text:"Cancelled the batch."}),r=[`Cancel the batch ${t||e}?`,"Its jobs still start, and can see that it is cancelled."];return!n&&
!o&&l`
		<${ot} verb="Cancel" of="the batch ${t||e}" style="small" act=${s} ask=${r} />
	`}function wu({params:e}){let t=B(Ge.batches?le("batches",{match:e.match,cursor:e.from}):"",Te),{batches:n,next_cursor:o}=t.data??{},s=[{title:"Batch",cell:a=>l`<div class="with-badge">
				<a class="row" href=${M("jobs",{tag:a.tag})}>${a.name||a.id}</a>
				<${ce} tone=${_u(a)[1]}>${_u(a)[0]}<//>
			</div>`},{title:"Progress",style:"w11 medium",cell:a=>l`<progress aria-label="Progress" max="100" value=${a.progress}></progress>`},{title:"Completed",style:"number w8",cell:a=>`${C(a.total-a.pending)}\
 of ${C(a.total)}`},{title:"Failed",style:"number w5",cell:a=>l`<${zn} n=${a.failed} tone="bad" label="failed"
				href=${M("jobs",{state:"failed",tag:a.tag})} />`},{title:"Created",style:"number w8 small muted",cell:a=>l`<${ue} at=${a.created_at} />`},tt()&&{title:"Actions",style:"buttons w7 small",cell:a=>l`<${i$} batch=${a} />`}];
if(!Ge.batches)return l`<${$e} title="Batches" />
			<${L}>
				<${ee} title="Batches belong to Laravel">
					They show at <code>/pogod</code> of an application that has the table <code>job_batches</code>.
				<//>
			<//>`;let r=e.match?"No batch has such a name":"No batches yet";return l`<${$e} title="Batches"><${Tt} label="Find a batch" value=${e.match} /><//>
		<${L}>
			${!n&&l`<${te} of=${t} />`}
			${n?.length===0&&l`<${ee} title=${r}>
				Dispatch one with <code>Bus::batch()</code>, and watch its progress here.
			<//>`}
			${!!n?.length&&l`
				<${ve} label="Batches" columns=${s} rows=${n}
					id=${a=>a.id} />
			`}
			${(o||e.from)&&l`<footer>
				<span></span>
				<div class="actions">
					${e.from&&l`<a class="button" href=${we({from:""})}>Newest</a>`}
					${o&&l`<a class="button" href=${we({from:o})}>Older</a>`}
				</div>
			</footer>`}
		<//>`}var Un=e=>e.name||e.id;function ms(){let{data:e}=B("nodes",ze*4);return t=>e?.nodes.find(n=>n.id===t)?.name||t}function yu(){let e=B("nodes",be),t=e.data?.nodes;return l`<${$e} title="Cluster" />
		${t?l`
			<${c$} nodes=${t} />
			<div class="nodes">${t.map(n=>l`<${f$} key=${n.id} node=${n} />`)}</div>
		`:l`<${te} of=${e} />`}`}function c$({nodes:e}){let t=e.filter(a=>a.voter),n=e.filter(a=>!a.up).map(Un),o=t.filter(a=>a.up).length-(Math.floor(t.length/2)+1);if(e.length===1)return l`<${G} tone="calm">
			<b>One node.</b> With three, any one may fail. <code>pogod cluster init</code> is the first step.
		<//>`;let s=n.length?`${n.join(", ")} ${n.length>1?"are":"is"} down.`:`All ${e.length} nodes are up.`;if(o<0||!e.some(a=>a.leader))return l`<${G} tone="bad">
			<b>${s}</b> There is no leader, and nothing can change until most voting nodes reach each other.
		<//>`;let r=o?`${q(o,n.length?"more voting node":"voting node")} may fail.`:"It stops if a further voting node fails.";return l`<${G} tone=${n.length?"warn":"good"}>
		<b>${s}</b> ${n.length>0&&"The cluster goes on. "}${r}
	<//>`}var Pa=(e,t)=>l`<span class=${e?"bad":""}>${t}</span>`;function u$(e){return e===null?ie:Pa(Math.abs(e)>=1e3,Math.abs(e)<1?"in step":`${se(Math.abs(e)/1e3)} ${e>0?"ahead":"behind"}`)}function f$({
node:e}){let{report:t,up:n}=e,o=e.leader?"Leader":e.voter?"Follower":"No vote",s=l`<${ce} tone=${n?e.leader?"accent":"calm":"bad"}>${n?o:"Down"}<//>`,r=t?.storage,a=[["Last heard",!n&&l`<${ue} at=${e.
last_heard_at} />`],["Behind by",e.lag?q(e.lag,"change"):"nothing"],["Clock",n&&u$(e.clock_offset_ms)],["Round trip",n&&!e.self&&se(e.round_trip_ms/1e3)],["Free disk",r&&Pa(r.low_space,Yt(r.disk_free_bytes))],
["Data and log",r&&`${Yt(r.file_bytes)} and ${Yt(r.log_bytes)}`],["A write takes",r&&Pa(r.slow,r.sync_median_ms?se(r.sync_median_ms/1e3):ie)],["WebSockets",t?.hub&&C(t.hub.connections)],["Up for",t&&at(
t.started_at)],["Version",t?.version],["Address",e.address],["Id",l`<code>${e.id}</code>`]];return l`<${L} title=${l`${Un(e)} ${s}`} aside=${e.self&&"shows this page"}>
		${t?.notes.map(i=>l`<${G} tone="warn">${he(i)}<//>`)}
		${n&&e.error&&l`<${G} tone="warn">${he(e.error)}<//>`}
		<${Zt} rows=${a} />
	<//>`}function d$({effect:e,key:t,app:n,subject:o,node:s}){let r=[`node ${Un(s)}`,`app ${n}`,o].filter(Boolean).join(" \xB7 ");return l`<p class="remark">${he(e)} ${t&&l`Raise <code>${t}</code>.`}</p>
		<p class="muted"><bdi>${r}</bdi></p>`}var p$=[{title:"What happened",cell:d$},{title:"Times",style:"number w6",cell:e=>C(e.count)},{title:"Last",style:"w7 small",cell:e=>l`<${ue} at=${e.last_at} />`}];
function vu(){let{data:e}=B("nodes",Te),t=(e?.nodes??[]).flatMap(n=>(n.report?.hub?.limits??[]).map(o=>({...o,node:n}))).sort((n,o)=>Date.parse(o.last_at)-Date.parse(n.last_at));return t.length>0&&l`<${L} title="Limits reached" aside="since each node started">
		<${ve} label="Limits reached" columns=${p$} rows=${t}
			id=${n=>`${n.node.id} ${n.name}`} />
	<//>`}var m$=[{title:"Channel",cell:({name:e})=>l`<bdi title=${e}>${e}</bdi>`},{title:"Kind",style:"w7 small muted",cell:({kind:e})=>e},{title:"Users",style:"number w6 small",cell:({users:e})=>e===null?l`<span class="faint">${ie}</span>`:
C(e)},{title:"Subscribers",style:"number w7",cell:({subscribers:e})=>C(e)}];function ku({params:e}){let t=B("apps",Te),n=t.data?.apps??[],o=n.find(({id:m})=>m===e.app)??n.at(0),s=B(o?le(ae("apps",o.id,
"channels"),{match:e.match,limit:100}):"",Te),{channels:r,total:a=0,unanswered:i=[]}=s.data??{},c=e.match?"No channel has such a name":"No channel has a subscriber",u=o&&l`
		<${L} title=${o.id} aside="${q(o.connections,"connection")} · ${q(o.channels,"channel")}">
			${!r&&l`<${te} of=${s} />`}
			${r?.length===0&&l`<${ee} title=${c}>
				A channel shows here while a browser is subscribed to it.
			<//>`}
			${!!r?.length&&l`
				<${ve} label="Channels" columns=${m$} rows=${r}
					id=${m=>m.name} />
				${a>r.length&&l`<footer>
					The largest ${r.length} of ${C(a)}. Find others by their name.
				</footer>`}
			`}
		<//>
	`;return l`<${$e} title="Channels">
			${o&&l`<${Tt} label="Find a channel" value=${e.match} />`}
			${n.length>1&&l`
				<${En} label="App" param="app" value=${o?.id} options=${n.map(({id:m})=>[m,m])} />
			`}
		<//>
		${!t.data&&l`<${te} of=${t} />`}
		${t.data&&!o&&l`<${L}>
			<${ee} title="No WebSocket app">
				Add a <code>[[websocket.app]]</code> to pogod.toml and restart the node.
				Browsers can then connect with any Pusher client.
			<//>
		<//>`}
		${i.length>0&&l`<${G} tone="warn">
			The sockets of ${i.join(", ")} are not counted.
		<//>`}
		${o&&l`<${vu} />`}
		${u}`}var xu=e=>Su(e,{lenient:!1}),Na=e=>Su(e,{lenient:!0});function Su(e,{lenient:t}){if(!/^(?:[aOCE]:\d+:["{]|s:\d+:")/.test(e))return;let n=new Ea(e,t);try{let o=n.value(0);return n.atEnd()?o:void 0}catch(o){
if(o instanceof SyntaxError)return;throw o}}var h$=new TextDecoder("utf-8",{ignoreBOM:!0}),Ea=class{#t;#a;#e=0;#l=!1;constructor(t,n){this.#a=n,this.#t=new TextEncoder().encode(t)}atEnd(){return this.#l||
this.#e===this.#t.length}value(t){let n=this.#r(2);if(t>64)throw new SyntaxError("too deep");switch(n){case"N;":return{kind:"literal",text:"null"};case"b:":return{kind:"literal",text:String(this.#o(";")===
"1")};case"i:":case"d:":return{kind:"literal",text:this.#o(";")};case"r:":case"R:":return{kind:"literal",text:`the same as value ${this.#o(";")}`};case"s:":return{kind:"string",text:this.#n('"','";')};case"\
E:":return{kind:"literal",text:this.#n('"','";').replace(":","::")};case"a:":{let o=this.#i(t);return{kind:o.every(([s],r)=>s===String(r))?"list":"object",text:"",members:o}}case"O:":return{kind:"obje\
ct",text:this.#n('"','":'),members:this.#i(t)};case"C:":return{kind:"object",text:this.#n('"','":'),members:[["data",{kind:"string",text:this.#n("{","}")}]]}}throw new SyntaxError("an unknown type")}#i(t){
let n=this.#c();this.#s("{");let o=[],s="\u2026";try{for(;o.length<n;){if(s=this.#u(t+1),o.push([s,this.value(t+1)]),this.#l)return o;s="\u2026"}this.#s("}")}catch(r){if(!this.#a||!(r instanceof SyntaxError))
throw r;this.#l=!0,o.push([s,{kind:"literal",text:"cut off"}])}return o}#u(t){let{text:n}=this.value(t);return n.startsWith("\0")?n.slice(n.lastIndexOf("\0")+1):n}#n(t,n){let o=this.#c();this.#s(t);let s=this.#r(
o);return this.#s(n),s}#c(){let t=this.#o(":");if(!/^\d{1,9}$/.test(t))throw new SyntaxError("no length");return Number(t)}#o(t){let n=this.#r(this.#t.indexOf(t.charCodeAt(0),this.#e)-this.#e);return this.#e++,
n}#s(t){if(this.#r(t.length)!==t)throw new SyntaxError(`no ${t}`)}#r(t){if(t<0||this.#e+t>this.#t.length)throw new SyntaxError("cut off");return h$.decode(this.#t.subarray(this.#e,this.#e+=t))}};var Tu="passw(?:or)?d|passphrase|(?<![a-z])(?:pass|pwd|otp|pin|cv[cv])(?![a-z])|secret|token|credential|authorization|cookie|signature|(?:api|access|private)[-_ ]?key|card[-_ ]?number",$$=new RegExp(Tu,
"i"),g$=new RegExp(`(?:${Tu})[\\w-]{0,32}\\\\*["']?\\s?[=:;]|\\bBearer (?=\\S{16})|://[^/:@\\s]{0,128}:(?=[^/@\\s]{1,256}@)`,"i"),Ur="\u2022\u2022\u2022\u2022\u2022\u2022",Zs=e=>$$.test(e);function Vr(e){
let t=g$.exec(e);return t?e.slice(0,t.index+t[0].length)+Ur:e}function uo(e){return Ou(e)??xu(e)??{kind:"string",text:e}}function Jr(e){return Ou(`[${e}]`)?.members?.[0]?.[1]??{kind:"string",text:e}}var Xs=e=>/^\{"pogodEncrypted":"[^"]*"\}$/.
test(e);function zr(e){return e.kind==="string"?uo(e.text):e}function Ou(e){if(!/^\s*[[{]/.test(e))return;function t(n,o,s){return typeof o=="string"?{kind:"string",text:o}:typeof o!="object"||o===null?
{kind:"literal",text:s?.source??String(o)}:{kind:Array.isArray(o)?"list":"object",text:"",members:Object.entries(o)}}try{return JSON.parse(e,t)}catch{return}}function Vn(e,t){return e?.members?.find(([
n])=>n===t)?.[1]}var Mu=/^\{"uuid":.{0,1000}?,"maxTries":(\d+),/;function Cu({payload:e,attempts:t,max_attempts:n=0}){let o=Mu.exec(e)?.[1];return n===Number(o)+1&&t<n?n-1:n}var Aa=e=>Mu.test(e);function hs(e){
if(!e.members)return Vr(e.text.slice(0,400)).slice(0,200);let t=e.members.filter(([,n])=>n.text!=="null");return Pu(t,0).slice(0,200)}function Pu(e,t){return e.slice(0,8).map(([o,s])=>Zs(o)?`${o}: ${Ur}`:
/^\d+$/.test(o)?Ys(zr(s),t):`${o}: ${Ys(zr(s),t)}`).join(", ")+(e.length>8?", \u2026":"")}function Ys(e,t=0){let n=a=>a.slice(a.lastIndexOf("\\")+1);if(!e.members)return Vr(e.text.slice(0,400)).slice(
0,80);let[o,s]=[Vn(e,"class"),Vn(e,"id")];if(e.text.endsWith("\\ModelIdentifier")&&o&&s)return`${n(o.text)} ${Ys(s,t)}`;if(e.text)return n(e.text);let r=t<2?Pu(e.members,t+1):"\u2026";return e.kind===
"list"?`[${r}]`:`{${r}}`}var b$=10*365*86400;function er({awaits:e,due_at:t,pushed_at:n}){return!!e&&e.kind!=="sleep"&&!!t&&E(t)-E(n)>=b$}function tr(e){return e.filter(t=>!t.ended_at||Xt(t)?!1:t.children?t.children.completed===
t.children.total:t.kind!=="signal"||t.timed_out)}var _$=new Map([["step",/^(.*): try (\d+) of job \d+-\d+ failed$/s],["sleep",/^(.*): back-off (\d+) of job \d+-\d+$/s]]);function Xt({kind:e,name:t}){let n=_$.
get(e)?.exec(t);return n?{step:n[1],number:Number(n[2])}:void 0}function Eu(e){let n=e.slice(0,5).map(({name:o})=>`\u201C${o}\u201D`);return e.length>5&&n.push(`${C(e.length-5)} more`),new Intl.ListFormat(
"en-GB").format(n)}var bn=e=>e.ended_at??e.started_at??"";function Nu(e,t){let n=Array.from({length:t.length+1},()=>[]);for(let o of[...e].sort((s,r)=>E(bn(s))-E(bn(r)))){let s=E(bn(o)),r=t.findIndex(
a=>o.ended_at?a>=s:a>s);n[r<0?t.length:r].push(o)}return n}var Au=/(?<!\/views|\/lang)\/(?:vendor|pogod-packages|share\/php|share\/pogod)\/|^phar:/,w$="var/cache/",y$=/^(?!phar:)(.*)(?<!\/views|\/lang)\/(?:vendor|pogod-packages|var\/cache)\//,Gr=e=>/^[A-Z]:\\/.
test(e)?e.replaceAll("\\","/"):e;function Lu(e){let t=c=>c.map(({file:u})=>Gr(u)).filter(Boolean),n=e.flat().flatMap(v$),o=c=>n.some(u=>c.startsWith(u)),s=e.flatMap(c=>c.filter(({within:u},m)=>u||m===
0)),r=t(s).filter(c=>!Au.test(c)&&!o(c)),a=k$(t(e.flat()))??x$(r.filter(c=>c.includes("/"))),i=c=>a&&c.startsWith(`${a}/`)?c.slice(a.length+1):void 0;return{root:a,isOwn(c){let u=Gr(c),m=i(u);return m?
!Au.test(`/${m}`)&&!m.startsWith(w$)&&!o(u):r.includes(u)},shorten:c=>(i(Gr(c))??c).replace(/^.*\/share\/php\//,"")}}function v$({file:e,within:t}){let n=/^Pogod\\(?:Laravel\\|Symfony\\)?([\w\\]+)(?:->|::)/.
exec(t)?.[1],o=`/src/${n?.replaceAll("\\","/")}.php`,s=Gr(e);return n&&s.endsWith(o)?[`${s.slice(0,-o.length)}/src/`]:[]}function k$(e){let t=new Map;for(let n of e){let o=y$.exec(n)?.[1];o&&t.set(o,(t.
get(o)??0)+1)}return[...t].sort((n,o)=>o[1]-n[1])[0]?.[0]}function x$(e){let t=e.map(c=>/^.*\/releases\/[^/]+(?=\/)/.exec(c)?.[0]).find(Boolean);if(t)return t;let[n=[],...o]=e.map(c=>c.split("/").slice(
0,-1)),s=n.findIndex((c,u)=>o.some(m=>m[u]!==c)),r=s<0?n:n.slice(0,s),a=r.findLastIndex((c,u)=>u>1&&Ru(c)),i=[n,...o].some(c=>Ru(c[r.length]));return(a<0||i?r:r.slice(0,a)).join("/")}var Ru=e=>e==="ap\
p"||e==="src";var La=String.raw`[\w\\\u0080-\uffff]+`,S$=/@anonymous[^\n]*?:\d+\$[\da-f]+/g,Qr="laravel-serializable-closure://",T$=String.raw`(?:/|[A-Z]:\\|phar://)(?=[^\n]*(?:\.php\b|\.phtml|/artisan:|/console:))[^\n]*`,
qu=new RegExp(String.raw`^(.*)(?: in |\n)(${T$}|${Qr}.*):(\d+)$`,"s"),O$=new RegExp(`^(${La}(?:@anonymous)?)(?:: (.*))?$`,"s"),Du=`

Next `,M$=new RegExp(`${Du}(?=${La})`),Iu=/^(?:\w+\\|\w*(?:Exception|Error)(?:@anonymous|:| in ))/;function Wu(e){let t=e.replace(S$,"@anonymous"),[n="",o]=/^Laravel: (?:(.*?)\nCaused by these, from the first on:\n)?/s.
exec(t)??[],s=C$(t.slice(n.length).trimEnd()).reverse().flatMap(P$),r=o&&Ra(o);if(r&&r.name!==s[0].name&&s.unshift({...r,cut:!0}),!s.some(({frames:u})=>u.length>0))return;let{root:a,isOwn:i,shorten:c}=Lu(
s.map(({frames:u})=>u));return{root:a,chain:s.map(({message:u,frames:m,...h})=>({...h,message:a?u.replaceAll(` in ${a}/`," in "):u,frames:m.map((d,b)=>({...d,file:c(d.file),own:i(d.file)&&(b===0||d.within!==
"{main}")}))}))}}function C$(e){let t=[],n=!0;for(let o of e.split(M$))(n||Iu.test(o))&&t.push([]),t[t.length-1].push(o),n=/\nStack trace:|:\d+\n#0 |\.php:\d+$/.test(o)||qu.test(o);return t.map(o=>o.join(
Du))}function P$(e){let t=e.search(/\nStack trace:(?=\n|$)|(?<=:\d+)\n#0 /),n=t<0?e:e.slice(0,t),[,...o]=e.slice(n.length).split(/\n#\d+ /),s=n.replace(/(?<=:\d+)\n(?:S[a-z ]*|#\d*|\n[Next]*)(?:\.\.\.)?$/,
"").split(`
Caused by `),[r,...a]=s.map(Ra);if(r.frames.length===0&&!o.some(c=>/\.php\(\d+\): /.test(c)))return[{...Ra(n),cut:o.length>0}];let{frames:i}=r;for(let c of o){let u=i.at(-1)??{file:"",line:0,within:""};
if(c.startsWith("{main}"))return u.within||="{main}",[{...r,frames:i.map(Fu)},...a];let m=/^(?:\[internal function\]|(.+?)\((\d+)\)): (.*)$/s.exec(c);if(!m)break;let h={file:m[1]??"",line:Number(m[2]??
0),within:""},d=i.length===1&&h.file===u.file&&h.line===u.line;u.within=E$(m[3]),d?Object.assign(u,h):i.push(h)}return[{...r,frames:i.map(Fu),cut:o.length>0},...a]}function Ra(e){let t=qu.exec(e),n=t?.[2].
includes("...")&&!t[2].startsWith(Qr),[,o=e,s,r]=!n&&t||[],[,a="",i=a?"":o]=O$.exec(o)??[];return{name:a,message:i,frames:s?[{file:s,line:Number(r),within:""}]:[],cut:!1}}function E$(e){let t=/^(.*?(?:->|::))?[\w\\]*\{closure/.
exec(e.split(/\((?!\))/,1)[0]);return t?`${t[1]??""}{closure}`:e.includes("(")?`${e.split("(",1)[0]}()`:""}function Fu(e){if(!e.file.startsWith(Qr))return e;let t=e.line-1,n=e.file.slice(Qr.length).split(
`
`)[t-1]??"";return{file:"queued closure",line:t,within:n.trim()}}var Bu=({chain:e})=>e.flatMap(({frames:t})=>t).find(({own:t})=>t);function Hu(e){let t=[];for(let[n,o]of e.entries())n>0&&!o.own&&!e[n-
1].own?t[t.length-1].push(o):t.push([o]);return t}var N$=new RegExp(String.raw`^(?:(?:PHP )?Fatal error: +Uncaught |Next )?`+String.raw`(?=${La}(?:@anonymous.*?)?(?::(?: .*)?$| in )`+String.raw`(?:(?!\nStack trace:)[^])*(?<=:\d+)\nStack trace:\n#0 )`,
"gm");function ju(e){let t=[...e.matchAll(N$)],n=e.indexOf(`
Stack trace:
#0 `,t[0]?.index),o=t.filter(({index:i})=>i<n),s=o.find(([i])=>i),r=o.findLast(({index:i})=>i<(s?.index??n)&&Iu.test(e.slice(i))),a=s&&s[0]!=="Next "?s:r??s??o.at(-1);return a?{output:e.slice(0,a.index),
exception:e.slice(a.index+a[0].length)}:{output:e,exception:""}}function Uu(e){let t=Cu(e),n=t&&!Aa(e.payload)?e.uncounted_attempts??0:0;return{spent:e.attempts-n,most:t,uncounted:n}}function Kr(e){let{spent:t,most:n,uncounted:o}=Uu(e);return n?o?`${t} of ${n}, an\
d ${o} that ${o===1?"does":"do"} not count`:`${t} of ${n}`:`${t}`}function Vu(e){let{spent:t,most:n,uncounted:o}=Uu(e);return n?o?`${t}/${n} +${o}`:`${t}/${n}`:`${t}`}function Ju({payload:e,backoff:t,
max_attempts:n}){let o=t??[];return Aa(e)&&o.length+1===n&&o.at(-1)===0?o.slice(0,-1):o}function Gu({ended_at:e},t){let n=t.find(o=>o.started_at===e);return n?n.kind==="sleep"?"Went to sleep":"Began t\
o wait":"Postponed"}function Qu({ended_at:e},t){return tr(t).filter(o=>o.kind==="step"||o.kind==="children").findLast(o=>!!o.ended_at&&E(o.ended_at)<=E(e))}var A$=new Map([["acked",["succeeded","good"]],
["failed",["failed","bad"]],["error",["threw an error","bad"]],["timed_out",["timed out","bad"]],["crashed",["crashed its process","bad"]],["released",["was released","warn"]],["unsettled",["ended wit\
hout completing the job","warn"]],["interrupted",["was interrupted","warn"]],["stopped",["was stopped","warn"]]]),$s=({outcome:e})=>A$.get(e)??[e,"calm"];function Yr({history:e,reason:t,output:n}){let o=e.
at(-1);if(!o)return[];let s=!!o.reason&&t.startsWith(o.reason.slice(0,200));return e.with(-1,{...o,reason:s?t:o.reason,output:n||o.output})}var zu=e=>e.includes(`
Stack trace:`);function gs(e){let{outcome:t,reason:n}=e,{output:o,exception:s}=ju(e.output),r=/ in (?!.* in ).*:\d+$/.exec(n)?.[0],a=n?!!r&&s.includes(`${r}
Stack trace:`):t==="released",i=s&&a&&!zu(n)?{reason:s,output:o}:{reason:n},c=t==="released"&&zu(i.reason);return{...e,...i,outcome:c?"error":t,kept:n}}function Ku({history:e}){let t=e.at(-1);return t?
t.outcome==="postponed"?"Postponed until":`Backs off after attempt ${t.attempt}, until`:"Scheduled for"}function Ut({title:e,at:t,tone:n="calm",children:o}){return l`<li class="event-${n}">
		<header>
			<h3>${e}</h3>
			${t&&l`<span class="muted">${Se(E(t))} · <${ue} at=${t} /></span>`}
		</header>
		${o}
	</li>`}function Zr({origin:e}){if(!e)return null;let{kind:t,name:n}=e;return t==="job"?l`by the job <a href=${Qe(e)}>${n?l`<${ft} name=${n} />`:e.id}</a>`:t==="schedule"?l`by the schedule <a href=${M(
"schedule",{name:n})}>${n}</a>`:t==="api"&&!n?"through the API":l`${t==="api"?"through the API, by":`by the ${t}`} <code>${n}</code>`}function Xr(e){let{data:t}=B(e?"jobs?state=reserved&limit=100":"",be);return({id:n})=>t?.jobs.find(o=>o.id===n)?.progress}function Nn({of:e,running:t}){if(!e)return null;let{done:n,total:o,message:s}=e,
r=s&&l` · <bdi>${s}</bdi>`;if(o===void 0)return l`<div class="progress">
			${t&&l`<progress key="open" aria-label="Progress"></progress>`}
			<p><b>${nt(n)}</b> done${r}</p>
		</div>`;let a=n>=o?1:n/o;return l`<div class="progress ${t?"":"resting"}">
		<progress aria-label="Progress" value=${String(a)}></progress>
		<p><b>${No(a)}</b> · ${nt(n)} of ${nt(o)}${r}</p>
	</div>`}var Lo=(e="")=>/^remote\/(.+)$/s.exec(e)?.[1],bs=(e="")=>e.startsWith("offer/"),el=(e="")=>/^(.{0,63}?\/work-[\da-f]{8}(?:-\d+s)?)\/\d+(?::|$)/s.exec(e)?.[1],Yu="hears of it only at its next step or c\
all of touch(), and may finish its job first.",Zu=`A remote worker without a supervisor ${Yu}`;function Fa(e){return el(e)?"Its supervisor kills its process, unless the job ends first.":`A remote work\
er ${Yu}`}function tl({job:{queue:e,id:t},worker:n,inRow:o}){let s=async()=>(await ye("POST",ae("queues",e,"jobs",t,"free"),{worker:n}),{text:"Freed the job."}),r=el(n)?"A worker that still lives is e\
nded only when its supervisor hears of this":"A worker that still lives is not stopped",a=l`Do this only if <b><bdi>${n}</bdi></b> has vanished. The attempt ends, and another
		worker can take the job. ${r}, so the job may run twice. Laravel counts
		the try, so it fails a job that has no try left.`;return l`<${ot} verb="Free job" of=${o?t:void 0} style=${o?"small":""} act=${s}
		ask=${[`Free job ${t}?`,a,"Cancel"]} />`}function An({text:e,open:t}){let n=je(()=>Wu(e),[e]);if(!n)return l`<${R$} text=${e} open=${t} />`;let[o,...s]=n.chain;return l`<div class="trace">
		<p class="why"><${Xu} of=${o} /></p>
		<${L$} trace=${n} />
		${o.frames.length>1&&l`<details open=${t}>
			<summary>Stack trace</summary>
			<${ef} of=${o} />
		</details>`}
		${s.map(r=>l`<details class="cause">
			<summary>Caused by <${Xu} of=${r} /></summary>
			<${ef} of=${r} />
		</details>`)}
		<${tf} title="Original text" text=${e}>
			${n.root&&l`<span>The paths above are relative to <bdi>${n.root}</bdi>.</span>`}
		<//>
	</div>`}function R$({text:e,open:t}){let[n,...o]=e.replace(/^Laravel: /,"").trimEnd().split(`
`);return e&&l`<div class="trace">
		<p class="why">${n}</p>
		${o.length>0&&l`<${tf} title="Whole text" text=${e} open=${t} />`}
	</div>`}function Xu({of:{name:e,message:t}}){return l`${e&&l`<b><${ft} name=${e} /></b>`}${e&&t&&": "}<bdi>${t}</bdi>`}function L$({trace:e}){let t=Bu(e);if(t)return l`<p class="culprit"><span class="muted">In your code</span> <${qa} of=${t} /></p>`;
let n=e.chain.find(({frames:s})=>s.length>0),o=e.chain.some(({cut:s})=>s);return l`<p class="culprit foreign">
		<span class="muted">In vendor code${o&&". The trace was cut off before your code."}</span>
		${" "}<${qa} of=${n?.frames[0]} />
	</p>`}function qa({of:{file:e,line:t,within:n}}){let o=e?`${e}:${t}`.split(/(?<=\/)/).map(s=>l`${s}<wbr />`):"PHP itself";return l`<bdi class="file">${o}</bdi>
		${" "}<bdi class="within">${n}</bdi>`}function ef({of:{frames:e,cut:t}}){let n=o=>l`<li class=${o.own?"frame own":"frame"}><${qa} of=${o} /></li>`;return l`<ol class="calls">
		${Hu(e).map(o=>o[0].own||e.length===1?n(o[0]):l`<li><details>
			<summary>${q(o.length,"vendor frame")}</summary>
			<ol>${o.map(n)}</ol>
		</details></li>`)}
		${t&&l`<li class="muted">The outer frames were not kept.</li>`}
	</ol>`}function tf({title:e,text:t,open:n,children:o}){let s=de(null);async function r(){try{await navigator.clipboard.writeText(t),co({text:"Copied the text."})}catch{getSelection()?.selectAllChildren(
s.current?.querySelector("pre")),co({text:"The text is selected. Copy it with your browser."})}}return l`<details class="original" ref=${s} open=${n}>
		<summary>${e}</summary>
		<${Ao} label=${e}>${t}<//>
		<p class="muted"><button class="small" onClick=${r}>Copy the text</button> ${o}</p>
	</details>`}function _s({text:e,open:t}){let n=e.replace(/\x1b\[[\d;]*m/g,"").trimEnd();return n&&l`<details open=${t}>
		<summary>Output</summary>
		<${Ao} label="Output">${n}<//>
	</details>`}var nf=new Map([["pause",{label:"Paused",cause:"the end of the pause"}],["hold",{label:"Held",cause:"the end of the queue's hold"}],["concurrency",{label:"Concurrency",cause:"the queue's concurrency l\
imit"}],["rate",{label:"Rate",cause:"the queue's rate limit"}],["group_hold",{label:"Group held",cause:"the end of the group's hold"}],["group_concurrency",{label:"Group concurrency",cause:"the group'\
s concurrency limit"}],["group_rate",{label:"Group rate",cause:"the group's rate limit"}]]),nr=e=>nf.get(e)?.label??e,nl=e=>/concurrency|rate/.test(e)?`${nr(e)} limit`:nr(e),fo=e=>nf.get(e)?.cause??(e||
"a free process");function ws({total:e,completed:t,failed:n,cancelled:o}){let s=[`${C(t)} of ${C(e)}`];return n&&s.push(`${C(n)} failed`),o&&s.push(`${C(o)} cancelled`),s.join(", ")}var Fo=(e,t)=>q(e,`${t} child`,`${t}\
 children`),or=(e,t)=>e.reduce((n,o)=>n+(o.children?.[t]??0),0),sr=({steps:e=[]})=>or(e,"failed")+or(e,"cancelled"),of=({steps:e,children:t})=>e?or(e,"open"):t?.open??0,sf=e=>e.state==="failed"?0:of(e);
function rf(e){return e.steps?sr(e)?`It runs ${Fo(sr(e),or(e.steps,"cancelled")?"failed or cancelled":"failed")} again, and keeps the results of ${Fo(or(e.steps,"completed"),"completed")}.`:"":"If it \
has children, only the failed and the cancelled ones run again."}function lf(e){let t=of(e);if(e.state==="failed")return t?`It leaves ${Fo(t,"unfinished")} to go on.`:"";let n=!e.steps&&!e.children&&!!e.
step_count;return[t>0&&`It cancels ${Fo(t,"unfinished")}, and any unfinished descendants.`,!t&&sr(e)>0&&"If it has unfinished descendants, they are cancelled.",n&&"If it has unfinished children, they \
are cancelled.",e.parent&&"Its parent counts it as cancelled."].filter(Boolean).join(" ")}var af=100,F$=600;function qo({value:e,depth:t=0}){let[n,o]=W(af),{members:s}=e;if(!s)return l`<${cf} value=${e} />`;let r=t<4&&s.length<=24,a=e.text.endsWith("\\Messenger\\Envelope")?"stamps":void 0,
i=()=>o(n+10*af);return l`<ul>
		${s.slice(0,n).map(([c,u])=>l`
			<${q$} name=${c} value=${u} depth=${t} open=${r&&c!==a} />
		`)}
		${s.length>n&&l`<li>
			<button class="link" onClick=${i}>${C(s.length-n)} more</button>
		</li>`}
		${s.length===0&&l`<li class="muted">empty</li>`}
	</ul>`}function q$({name:e,value:t,depth:n,open:o}){let s=je(()=>zr(t),[t]),[r,a]=W(o&&(n<2||(s.members?.length??0)<=8)),[i,c]=W(!1),u=l`<bdi class="name">${e}</bdi>`;if(Zs(e)&&!i&&s.text!=="null")return l`<li>
			${u} ${Ur} <button class="link" aria-label="Show ${e}" onClick=${()=>c(!0)}>Show</button>
		</li>`;if(!s.members)return l`<li>${u} <${cf} value=${s} revealed=${i} /></li>`;let m=q(s.members.length,s.kind==="list"?"item":"key");return s.members.length===0?l`<li>${u} <span class="muted">${s.
text||"empty"}</span></li>`:l`<li>
		<details open=${r} onToggle=${d=>a(d.currentTarget.open)}>
			<summary>${u} <span class="muted">${s.text||m}</span></summary>
			${r&&l`<${qo} value=${s} depth=${n+1} />`}
		</details>
	</li>`}function cf({value:{kind:e,text:t},revealed:n=!1}){let[o,s]=W(!1),r=t.slice(0,F$),a=o?t:n?r:Vr(r);return l`<bdi class=${e}>${a||'""'}</bdi>
		${a!==t&&l`${" "}<button class="link" onClick=${()=>s(!0)}>Show all</button>`}`}var rr=5,D$=100,I$=4096;function Rt({name:e}){return l`<bdi class="step-name">${e}</bdi>`}function lr({awaits:{kind:e,name:t}}){let n=Xt({kind:e,name:t});return n?l`Waits for try ${n.number+1} of <${Rt} name=${n.
step} />`:e==="children"?l`Waits for the children of <${Rt} name=${t} />`:l`${e==="sleep"?"Sleeps at":"Waits for the signal"} <${Rt} name=${t} />`}function Da({job:e}){return!e.due_at||er(e)?"without \
a time-out":l`until ${Se(E(e.due_at))} (<${ue} at=${e.due_at} />)`}function Ia({name:e,counts:t}){return l`<p><a href=${we({step:e,state:"",from:""})}>${ws(t)}</a></p>`}function uf({steps:e}){let[t,n]=W(
!1),o=a=>a.map(i=>l`<${W$} key="${i.kind} ${i.name}" step=${i} />`),s=e.length>3*rr,r=e.slice(rr);return l`${o(e.slice(0,rr))}
		${s&&l`<li class="fold">
			<button class="link" aria-expanded=${t} onClick=${()=>n(!t)}>
				${t?"Hide":"Show"} ${q(r.length-rr,"more step")}
			</button>
		</li>`}
		${o(s&&!t?r.slice(-rr):r)}`}function W$({step:e}){let[t,n]=B$(e),o=Xt(e),s=l`<span class="muted">${t}</span> <${Rt} name=${o?.step??e.name} />`,r=o?j$:Wa;return l`<${Ut} title=${s} at=${bn(e)} tone="${n} step">
		<p class="muted">${H$(e)}${e.sent_by&&l`, sent <${Zr} origin=${e.sent_by} />`}</p>
		${e.result&&e.result!=="null"&&l`<${r} step=${e} text=${e.result} />`}
		${e.children&&l`<${Ia} name=${e.name} counts=${e.children} />`}
		${e.pushed_count>0&&l`<${z$} step=${e} />`}
	<//>`}function B$({kind:e,name:t,children:n,ended_at:o,timed_out:s}){let r=Xt({kind:e,name:t});return r?e==="step"?[`Failed try ${r.number} of`,"bad"]:["Back-off of","calm"]:n?.failed||n?.cancelled?[
"Children of","bad"]:n?["Children of",n.open?"accent":"good"]:e==="step"?["Step","good"]:e==="sleep"?["Sleep",o?"calm":"warn"]:o&&!s?["Signal","accent"]:["No signal","warn"]}function H$({kind:e,started_at:t,
ended_at:n,until:o,timed_out:s}){if(e==="step"||e==="children"&&!n)return"";if(!t)return"came before any wait for it";if(!n)return"was cut off, because the job expired";let r=se(E(n)-E(t));if(e==="chi\
ldren")return`${s?"timed out":"ended"} after ${r}`;let a=!o||E(n)<E(o)?", ended early by hand":"";return e==="sleep"?`slept for ${r}${a}`:s?`timed out after ${r}${a}`:`came after a wait of ${r}`}function j$({
text:e}){return Xs(e)?l`<p class="result muted">Error encrypted</p>`:l`<p class="why">${e.startsWith('"')?JSON.parse(e):e}</p>`}function Wa({step:{kind:e,name:t},text:n}){let[o,s]=W(!1),r=e==="signal"?
"Value":"Result",a=n.length>I$||Zs(t),i=je(()=>a&&!o?void 0:Jr(n),[n,a&&!o]),c=je(()=>a||!i?.members?Yt(new Blob([n]).size):hs(i)||"empty",[n,a]);return Xs(n)?l`<p class="result muted">${r} encrypted</p>`:
i&&!a&&!i.members&&n.length<=D$?l`<p class="result">
			<span class="muted">${r} </span><span class="tree"><${qo} value=${i} /></span>
		</p>`:l`<details class="result" onToggle=${m=>s(m.currentTarget.open)}>
		<summary>${r} <bdi>${c}</bdi></summary>
		${o&&l`<div class="tree" tabindex="0" role="group" aria-label="${r} of ${t}">
			<${qo} value=${i} />
		</div>`}
	</details>`}function z$({step:{pushed:e,pushed_count:t}}){return l`<p class="pushed muted">
		<span>Pushed </span>
		${e.map(n=>l`<a class="tag" href=${Qe(n)}>
			<bdi>${n.queue}</bdi> <span class="muted">${n.id}</span>
			${n.duplicate&&l`<span> had the key, so no job was pushed</span>`}
		</a>`)}
		${t>e.length&&l`<span> and ${C(t-e.length)} more</span>`}
	</p>`}var U$=/^Laravel: Illuminate\\Queue\\MaxAttemptsExceededException:/;function ff({job:e}){let t=Yr(e).map(gs),n=t.at(-1),o=n?.kept===e.reason,s=U$.test(e.reason)||!o?t.at(o?-2:-1):void 0,r=o&&n.failed_step,
a=s?.reason&&l`<p class="muted">Attempt ${s.attempt} ${$s(s)[0]}:</p>
		<${An} text=${s.reason} />`,i=l`<${An} text=${(o?n.reason:e.reason)||"No reason was given"}
		open=${!a} />`,c=r&&l`<span>in the step <${Rt} name=${r} /></span>`;return l`<${L} title="Why it failed" aside=${c}>
		<div class="failure">${a} ${a&&l`<p class="muted">Then the job failed:</p>`} ${i}</div>
	<//>`}var[V$,mf]=[.25,1];function ol(e,t=[],n=[]){let o=[...new Set([...e,...t,...n].flatMap(({from:k,to:O})=>[k,O]))];o.sort((k,O)=>k-O);let s=o.slice(1).map((k,O)=>({from:o[O],to:k})),r=s.map(({from:k,to:O})=>O-
k),[a,i]=[pf(o,e),pf(o,n)],c=Math.max(df(r.filter((k,O)=>a[O])),.001),u=r.filter((k,O)=>!a[O]&&!i[O]),h=e.length+n.length===0||df(u)<=c*mf?1/0:J$(u,c),d=r.map((k,O)=>a[O]?k:Math.min(k,i[O]?c:h)),b=new Map(
[[o[0],{room:0,lost:0}]]),[w,y]=[0,0];for(let[k,{to:O}]of s.entries())w+=d[k],y+=r[k]-d[k],b.set(O,{room:w,lost:y});return{from:o[0],to:o[o.length-1],shortened:s.filter((k,O)=>d[O]<r[O]),place({from:k,
to:O}){let[x,N]=[k,O].map(z=>b.get(z)??{room:0,lost:0}),T=w||1;return{left:x.room/T,width:(N.room-x.room)/T,shortened:N.lost>x.lost}}}}var df=e=>e.reduce((t,n)=>t+n,0);function pf(e,t){let n=new Map;for(let{
from:s,to:r}of t)n.set(s,(n.get(s)??0)+1),n.set(r,(n.get(r)??0)-1);let o=0;return e.map(s=>(o+=n.get(s)??0)>0)}function J$(e,t){let n=t*mf;for(let[o,s]of e.toSorted((r,a)=>r-a).entries()){let r=Math.min(
n/(e.length-o),t*V$);if(s>r)return r;n-=s}return 1/0}var Do=({kind:e})=>e!=="sleep"&&e!=="signal"&&e!=="backoff",un=({from:e,to:t})=>Math.round((t-e)*1e3)/1e3;function hf(e,t){let{steps:n=[],trail:o=[],history:s}=e,r=Math.min(...n.map(b=>E(b.started_at??
bn(b)))),a=[...o.flatMap(b=>b.history).filter(b=>E(b.ended_at)>=r),...s];if(n.length===0&&!a.some(b=>b.failed_step))return[];let i=a.map(b=>({from:E(b.started_at),to:E(b.ended_at)})),c=e.state==="rese\
rved"&&e.reserved_at?E(e.reserved_at):void 0;c&&i.push({from:c,to:1/0});let u=[...o,e].map(({pushed_at:b})=>E(b)),m=Q$(n,i,u,e.ended_at?E(e.ended_at):t),h=(b,w)=>({from:Math.max(b,...m.filter(y=>Do(y)&&
y.to<=w).map(y=>y.to)),to:w}),d=a.filter(G$).map(b=>({...h(E(b.started_at),E(b.ended_at)),key:`broken ${b.attempt} ${b.ended_at}`,kind:"broken",name:b.failed_step??"",failed:!0,attempt:b}));if(c){let{
from:b}=h(c,1/0);d.push({key:"running",kind:"running",name:"",from:b,to:Math.max(b,t),open:!0})}return[...m.map(b=>({...b,open:b.open&&!e.ended_at})),...d].map(b=>({...b,to:Math.max(b.from,b.to)})).sort(
(b,w)=>b.from-w.from)}function G$({outcome:e,failed_step:t,reason:n}){return e==="released"?!!(t||n):e!=="acked"&&e!=="postponed"}function Q$(e,t,n,o){let s=[],r;for(let a of[...e].sort((i,c)=>E(bn(i))-
E(bn(c)))){let i=Xt(a),c=i&&a.kind==="sleep"?"backoff":a.kind,u=E(a.started_at??bn(a)),m=a.ended_at?E(a.ended_at):Math.max(o,u),h=c==="step"?!!i:!!(a.children?.failed||a.children?.cancelled),d={...c===
"step"?K$(a,r,t,n):{from:u},key:`${a.kind} ${a.name}`,kind:c,name:i?.step??a.name,to:m,open:!a.ended_at,failed:h,step:a};s.push(d),(c!=="signal"||a.started_at)&&(r=d)}return s}function K$(e,t,n,o){let s=E(
bn(e)),r=t&&t.to<=s?t.to:-1/0,a=n.find(({from:m,to:h})=>m<=s&&s<=h);if(a)return{from:Math.max(a.from,r),unsure:!1};let i=[r,...o,...n.map(({to:m})=>m)].filter(m=>m<=s),c=Math.max(...i);if(c===-1/0)return{
from:s,unsure:!0};let u=c===r&&t?.kind==="step"&&t.step?.attempt===e.attempt;return{from:c,unsure:!u}}var Ba=e=>e.filter(Do).sort((t,n)=>un(n)-un(t)),Y$=16;function $f(e){if(e.length<=Y$)return e.map(
s=>[s]);let t=e.filter(({failed:s})=>s).slice(-3),n=new Set([e[0],...e.slice(-3),...Ba(e).slice(0,3),...t]),o=[];for(let[s,r]of e.entries())n.has(r)||n.has(e[s-1])?o.push([r]):o[o.length-1].push(r);return o}var gf=({left:e,width:t})=>({"--left":`${e*100}%`,"--width":`${t*100}%`});function ar({scale:e,of:t,style:n}){let o=e.place(t);return l`<span class="track" aria-hidden="true">
		<span class="bar ${n} ${o.shortened?"shortened":""}" style=${gf(o)}></span>
	</span>`}function sl({scale:e,children:t}){return l`<span class="axis">
		${t}
		<span class="track" aria-hidden="true">
			${e.shortened.map(n=>l`<span class="gap" style=${gf(e.place(n))}></span>`)}
		</span>
	</span>`}var bf=10,Z$=65536,Ha={failed:["Failed","bad"],cancelled:["Cancelled","warn"],open:["Unfinished","calm"],completed:["Completed","good"]};function rl({parent:{queue:e,id:t,step:n,key:o}}){let s=M("job",
{queue:e,id:t,step:n});return l`Child of <a href=${s}>job ${t}</a>, with the key <${Rt} name=${o} />`}function ja({of:e}){return l`<div class="progress tally ${e.open?"":"resting"}">
		<progress aria-label="Completed children" value=${String(e.total?e.completed/e.total:1)}></progress>
		<p>${ws(e)}</p>
	</div>`}function _f({job:e,params:t}){let n=e.steps?.filter(s=>s.children)??[],o=n.find(({name:s})=>s===t.step)??n.at(-1);return o&&l`<${X$} key=${o.name} job=${e} step=${o} params=${t} />`}function X$({
job:e,step:t,params:n}){let{name:o,children:s,ended_at:r}=t,{state:a=""}=n,i=Nt(n),c=ae("queues",e.queue,"jobs",e.id,"children"),u=s.open>0||e.state==="ready"||e.state==="reserved",m={name:o,state:a,offset:i,
limit:bf,results:"true"},[h,d]=W(!1),b=B(le(c,m),u&&!h?be:ze),w=b.data?.counts??s,y=b.data?.children??[];!h&&y.reduce((N,{result:T=""})=>N+T.length,0)>Z$&&d(!0);let k=[["","All"],...Object.entries(Ha).
map(([N,[T]])=>[N,T])],O=w[a||"total"]??0,x=!r&&w.failed>0&&l`<${og} path=${c} name=${o} failed=${w.failed} />`;return l`<${L} title=${l`<span>Children of <${Rt} name=${o} /></span>`} aside=${x}>
		<div class="inside family">
			<${ja} of=${w} />
			<${En} label="State of the children" options=${k} param="state" value=${a} />
			${b.data&&y.length===0&&l`<p class="muted">No child matches.</p>`}
		</div>
		${!b.data&&l`<${te} of=${b} />`}
		${y.length>0&&l`<${ve} label="Children" columns=${tg(t,y)} rows=${y}
			id=${N=>N.key} />`}
		<${At} from=${i} total=${O} size=${bf} />
	<//>`}function eg({started_at:e,ended_at:t}){if(e)return{from:E(e),to:Math.max(E(e),t?E(t):lt())}}function tg(e,t){let n=new Map(t.map(u=>[u,eg(u)])),o=[...n.values()].filter(u=>u!==void 0),s=[e.started_at,
e.ended_at].flatMap(u=>u?[{from:E(u),to:E(u)}]:[]),r=ol(o,s),a=u=>n.get(u)&&l`<${ar} scale=${r} of=${n.get(u)}
		style=${u.ended_at?Ha[u.state][1]:"accent open"} />`,i=u=>{let m=n.get(u);return m?u.ended_at?se(un(m)):Pe(un(m)):ie},c=l`<${sl} scale=${r}>
		<span>When it ran</span> <span>+ ${se(un(r))}</span>
	<//>`;return[{title:"Child",style:"child",cell:u=>l`<${ng} child=${u} />${a(u)}`},{title:"Queue",style:"w9 large muted",cell:u=>u.queue},{title:o.length>0?c:"When it ran",style:"when medium",cell:a},
{title:"Time",style:"number w7",cell:i}]}function ng({child:e}){let{state:t,job_state:n,reason:o,result:s}=e,[r,a]=Ha[t],i=l`<bdi>${e.key||e.id}</bdi>`;return l`<div class="with-badge">
			${n?l`<a class="row" href=${Qe(e)}>${i}</a>`:l`<span class="gone">${i}</span>`}
			<${ce} tone=${a}>${t==="open"&&n?St[n]:r}<//>
		</div>
		${o&&l`<p class="remark bad">${fs(o)}</p>`}
		${s&&s!=="null"&&l`
			<${Wa} step=${{kind:"children",name:e.key}} text=${s} />
		`}
		${!n&&l`<p class="muted">Its job is no longer kept.</p>`}`}function og({path:e,name:t,failed:n}){let o=async()=>{let{count:s}=await ye("POST",`${e}/retry`,{name:t}),r=s<n?` ${C(n-s)} had no failed j\
ob, or a unique key that is taken.`:"";return{text:`Retried ${Fo(s,"failed")}.${r}`,bad:s===0}};return l`<${ot} verb="Retry ${Fo(n,"failed")}" style="small primary" act=${o} />`}function wf({state:e,attempts:t,awaits:n,last_attempt:o,history:s}){if(e!=="delayed")return St[e];if(n&&Xt(n))return"Backing off";if(n)return n.kind==="sleep"?"Sleeping":"Waiting";let r=o??s?.at(-1);return r?.
outcome==="postponed"?"Waiting":r||t>0?"Backing off":"Scheduled"}function po({label:e,of:t,style:n,...o}){return tt()?l`<button class=${n} aria-label="${e} ${t}" onClick=${()=>jn(r=>l`<${sg} ...${o} close=${r} />`)}>${e}</button>`:null}function sg({title:e,verb:t,act:n,
children:o,close:s}){let[r,a]=W(!1),[i,c]=W("");async function u(m){if(m.preventDefault(),r)return;let h=m.target,d=Object.fromEntries([...new FormData(h)].map(([b,w])=>[b,String(w).trim()]));a(!0);try{
let b=await n(d);co(typeof b=="string"?{text:b}:b),h.isConnected&&s()}catch(b){let w=he(rt(b).message);h.isConnected?c(w):co({text:w,bad:!0})}a(!1),ao()}return l`<form onSubmit=${u}>
		<h2 id="question">${e}</h2>
		${o}
		${i&&l`<div role="alert"><${G} tone="bad">${i}<//></div>`}
		<div class="actions">
			<button type="button" onClick=${s}>Cancel</button>
			<button class="primary" aria-disabled=${r}>${t}</button>
		</div>
	</form>`}function Jn({label:e,children:t}){return l`<label class="field"><span>${e}</span>${t}</label>`}var rg=[60,300,900,3600,4*3600,12*3600,86400,7*86400];function ir(){let[e,t]=W("900");return l`<${Jn} label="How long">
		<select name="for" value=${e} onChange=${o=>t(o.currentTarget.value)}>
			${rg.map(o=>l`<option value=${o}>${Pe(o)}</option>`)}
		</select>
	<//>`}function yf({state:e,stopping:t,awaits:n,step_count:o}){return o!==void 0&&e!=="completed"&&!t&&n?.kind!=="children"}function za({job:{id:e,queue:t,awaits:n},label:o,style:s}){let r=n?.kind==="signal"?
n.name:"";async function a({name:i,value:c}){let u=i===r.replace(/[\r\n]/g,"").trim()?r:i,m=await ye("POST",ae("queues",t,"signals"),lg(e,u,c));return m.duplicate?`The job has the signal \u201C${u}\u201D a\
lready, and keeps its first value.`:m.woken?`The signal \u201C${u}\u201D has woken the job.`:`The job does not wait for \u201C${u}\u201D now. It keeps the signal until it does.`}return l`<${po} label=${o} of="to job ${e}" style=${s} title="Signal job ${e}"
			verb="Send" act=${a}>
		<${Jn} label="Name">
			<input name="name" required defaultValue=${r} autocomplete="off" autocapitalize="off" />
		<//>
		<${Jn} label="Value as JSON (optional)">
			<textarea name="value" rows="3" placeholder="true" spellcheck=${!1} autocapitalize="off"></textarea>
		<//>
		<p class="muted">The first signal of a name counts. It cannot be taken back.</p>
	<//>`}function lg(e,t,n){let o=n||"true";try{JSON.parse(o)}catch{throw new Wn(400,'The value is not JSON. Write it like 42, "a text" or {"by": "post"}.')}return`{"job":${JSON.stringify(e)},"name":${JSON.
stringify(t)},"value":${o}}`}function Ua({steps:e,step_count:t=0}){return e?tr(e).length>0||e.some(n=>n.children):t>0}function vf({job:e,retry:t,style:n}){let{id:o,steps:s}=e,r=Eu(tr(s??[])),a=r?l`<bdi>${r}</bdi>`:
"all that it has finished",i=sr(e)?"Retry with failed children\u2026":"Retry\u2026",c=s?.some(u=>u.children)?"All children and other jobs":"Jobs";return l`<${po} label=${i} of="job ${o}" style=${n} title="Retry job ${o}?" verb="Retry"
			act=${u=>t(u.route)}>
		<div class="options" role="radiogroup" aria-label="Where it begins">
			<label class="option">
				<input type="radio" name="route" value="retry" defaultChecked />
				<b>From the failed step</b>
				<span class="muted">
					It skips ${a}. The step that failed runs again, and then the rest. ${rf(e)}
				</span>
			</label>
			<label class="option">
				<input type="radio" name="route" value="restart" />
				<b>From the start</b>
				<span class="muted">
					It repeats ${a}. ${c} that a step has pushed are pushed again. Only signals are kept.
				</span>
			</label>
		</div>
	<//>`}function kf({kind:e,name:t}){let n=Xt({kind:e,name:t});return n?["End the back-off now?",`The step \u201C${n.step}\u201D gets its next try.`,"Cancel"]:e==="sleep"?["End the sleep now?",`The sle\
ep \u201C${t}\u201D ends, and the job goes on.`,"Cancel"]:["Time out the wait now?",`The wait for \u201C${t}\u201D times out. The job goes on without that signal, and refuses it if it comes.`,"Cancel"]}var ag={ready:"calm",delayed:"calm",reserved:"accent",failed:"bad",completed:"good"};function ll({job:e}){let{state:t,stopping:n,stopped:o,worker:s}=e;return n||o?l`<${ce} tone="warn">${o?"Stopped":"S\
topping"}<//>`:bs(s)?l`<${ce} tone="calm">Starting<//>`:l`<${ce} tone=${ag[t]}>${wf(e)}<//>`}function xf({job:e,onGone:t}){let{id:n,queue:o,stopped:s}=e,r=async()=>(t(Qe(await ye("POST",ae("queues",o,
"jobs",n,"rerun")))),{text:"It runs again, as a new job."}),a=s?"It starts from the beginning, and repeats what it did before it was stopped.":"It is completed, and will do all its work a second time.\
 It also counts again for a batch or a chain.",i=Ua(e)?" All its steps run again, and push their jobs again. It keeps its signals.":"";return l`<${ot} verb="Run again" act=${r} ask=${[`Run job ${n} ag\
ain?`,a+i,"Cancel"]} />`}function al({job:e,inRow:t,onGone:n}){let{id:o,queue:s,state:r,stopping:a,awaits:i}=e,c=r==="reserved"&&Lo(e.worker),u=sf(e)>0,m=async(z="retry")=>{let F=await ye("POST",ae("q\
ueues",s,"failed",o,z));return n?.(Qe(F)),{text:"Retried as a new job.",href:n?void 0:Qe(F)}},h=async()=>{let z={time_out_waits:i?.kind==="signal"};return await ye("POST",ae("queues",s,"jobs",o,"run"),
z),{text:"The job is ready, and runs when a worker is free."}},d=async()=>(await ye("DELETE",ae("queues",s,r==="failed"?"failed":"jobs",o))).stopping?{text:`The job was asked to stop.${c?` ${Fa(c)}`:""}`}:
(n?.(),{text:u?"Deleted the job. Its unfinished children are being cancelled.":"Deleted the job."}),b=t?`job ${o}`:void 0,w=t?"small":"primary",y=r==="reserved"?"Stop":"Delete",k=c?`It is not tried ag\
ain. ${Fa(c)}`:"It is interrupted, and not tried again.",O=r==="reserved"?k:"This cannot be undone.",x=Ua(e)?l`<${vf} job=${e} style=${w} retry=${m} />`:l`<${ot} verb="Retry" of=${b} style=${w} act=${m} />`,
N=i?.kind==="signal",T=r==="delayed"&&i?.kind!=="children"&&!(N&&t);return l`${r==="failed"&&x}
		${N&&l`<${za} job=${e} label=${t?"Signal\u2026":"Send a signal\u2026"} style=${w} />`}
		${T&&l`<${ot} verb=${N?"Time out the wait":"Run now"} of=${b}
			style=${N?"":w} act=${h} ask=${i?kf(i):void 0} />`}
		${!N&&!t&&yf(e)&&l`<${za} job=${e} label="Send a signal…" />`}
		${c&&!t&&l`<${tl} job=${e} worker=${c} />`}
		${r!=="completed"&&!a&&l`
			<${ot} verb=${u?`${y} and cancel children`:y} of=${b} style=${t?"plain":""}
					act=${d} ask=${[`${y} job ${o}?`,`${O} ${lf(e)}`]}>
				${t?l`<${zt} name="delete" />`:void 0}
			<//>
		`}`}var ig=262144,Sf=String.raw`"((?:[^"\\]+|\\u\w{4}|\\[^u])*)`,cg=new RegExp(String.raw`^\{"uuid":.*?"data":\{"commandName":"[^"]*","command":${Sf}`),ug=new RegExp(String.raw`^\{"messenger":1,"(php|body|base64)":${Sf}`),
fg=new RegExp("^(?:connection|queue|delay|afterCommit|middleware|chained|chain(?:Connection|Queue|CatchCallbacks)|batchId|messageGroup|deduplicator|debounceOwner|uniqueLockOwner|tries|timeout|backoff|\
maxExceptions|pogodHandle)$"),dg=/^Illuminate\\.*\\SendQueued(Mailable|Notifications)$/,pg=/^\{"message":\{.*"(textCharset|htmlTemplate)":/,mg=new Map([["Symfony\\Component\\Mime\\Email",["text","","h\
tml","","attachments"]],["Symfony\\Bridge\\Twig\\Mime\\TemplatedEmail",["htmlTemplate","textTemplate","context"]]]);function Ga(e){let t=e.slice(0,ig),n=cg.exec(t)?.[1];if(n)return gg(Va(n));let[,o,s=""]=ug.
exec(t)??[];if(s.startsWith("TzozNjpc"))return{kind:"literal",text:"binary",heading:[]};if(o==="body")return $g(Va(s));let r=Vn(Na(Va(s)),"message");return r?.text!=="Symfony\\Component\\Mailer\\Messenge\
r\\SendEmailMessage"?r:yg(Vn(r,"message")??r)}function Tf(e,t=[]){let n=Ga(e);return n?.heading?hs(Qa(hg(n.heading,t))):n?hs(n):e.startsWith('{"messenger":1,')?"":hs(uo(e))}var Of=e=>e.filter(([t,n])=>/^(to|cc|bcc|subject)$/.
test(t)||Mf(n));function hg(e,t){let n=t.filter(o=>o.startsWith("to:")).map(o=>o.slice(3));return n.length===0||e.some(([o])=>o==="to")?e:[["to",{kind:"string",text:n.join(", ")}],...e]}var $g=e=>pg.test(
e)?{...uo(e),heading:[]}:uo(e),Va=e=>Vn(uo(`["${e}"]`),"0")?.text??"",Qa=e=>({kind:"object",text:"",members:e}),Ja=(e=[])=>e.filter(([,{kind:t,text:n,members:o}])=>t==="literal"?n!=="null":n!==""||o?.
length!==0);function gg(e){if(e.startsWith("eyJpdiI6"))return{kind:"literal",text:"encrypted"};let t=Na(e);if(!t?.members)return;let n=wg(t),o=Qa(n.map(([s,r])=>[s,bg(r)]));return dg.test(t.text)?{...o,
heading:Of(n)}:o}var Mf=({kind:e,text:t})=>e==="object"&&t.endsWith("\\ModelIdentifier"),bg=e=>Mf(e)?{kind:"literal",text:Ys(e)}:e,_g=([e,{text:t}])=>fg.test(e)||e==="job"&&t==="null";function wg(e){let{
text:t,members:n=[]}=e,o=s=>Ja(Vn(e,s)?.members);switch(t){case"Illuminate\\Mail\\SendQueuedMailable":return o("mailable");case"Illuminate\\Broadcasting\\BroadcastEvent":return o("event");case"Illumin\
ate\\Notifications\\SendQueuedNotifications":return[...o("notification"),...n.filter(([s])=>/^(notifiables|channels)$/.test(s))];case"Illuminate\\Events\\CallQueuedListener":{let s=o("data");return s.
length===1&&s[0][1].members?Ja(s[0][1].members):s}}return n.filter(s=>!_g(s))}function yg(e){let n=(Vn(Cf(e),"headers")?.members??[]).map(([a,i])=>[a,{kind:"string",text:Pf(i).join(", ")}]),o=mg.get(e.
text),s=o?Ja(e.members).map(([a,i])=>[o[Number(a)],i]):[["message",e]],r=Of(n).filter(([,{text:a}])=>a);return{...Qa([...n,...s.filter(([a])=>a)]),heading:r}}function Cf(e){let t=Vn(e,"0");if(t?.text===
"Symfony\\Component\\Mime\\Header\\Headers")return t;let n=e.members?.findLast(([,{kind:o}])=>o==="list");return n&&Cf(n[1])}function Pf({members:e=[]}){return e.flatMap(([t,n])=>n.kind==="string"&&/^(value|address|date|\d+)$/.
test(t)?[n.text]:Pf(n))}function Ef({job:{payload:e,payload_bytes:t},kept:n}){let[o,s]=W(!1),[r,a]=W(!1),i=je(()=>Ga(e),[e]),c=je(()=>i&&!r?i:uo(e),[e,r]),u=l`${n<t?`the first ${Yt(n)} of ${Yt(t)}`:Yt(t)}
		${i&&!o&&l`
			<button class="link" onClick=${()=>a(!r)}>${r?"Job data":"Whole payload"}</button>
		`}
		<button class="link" onClick=${()=>s(!o)}>${o?"Show as a tree":"Show as text"}</button>`;return l`<${L} title="Payload" aside=${u}>
		${n<t&&l`<${G} tone="calm">The rest was not kept, so this job cannot run again as it is.<//>`}
		${o?l`<${Ao} label="Payload">${e}<//>`:l`<div class="tree"><${qo} key=${r} value=${c} /></div>`}
	<//>`}function Nf({text:e}){let t=je(()=>Jr(e),[e]);return l`<${L} title="Result">
		${Xs(e)?l`<p class="inside muted">It is encrypted. Only the application can read it.</p>`:l`<div class="tree"><${qo} value=${t} /></div>`}
	<//>`}function Af({job:{queue:e,id:t,worker:n},take:o}){if(bs(n))return null;let s=ae("queues",e,"jobs",t),r=!!Lo(n);return l`<div class="running">
		<${Tg} path="${s}/output" remote=${r} />
		${!r&&l`<${vg} path="${s}/stack" take=${o} />`}
	</div>`}function Ka(){return l`<p class="muted">Nothing was logged to pogod.</p>`}function vg({path:e,take:t}){let[n,o]=W(Number(t)),[s,r]=W({request:0});Et(()=>{if(n===0)return;let d=new AbortController;
return Cn(e,d.signal).then(b=>r({request:n,stack:b}),b=>d.signal.aborted||r({request:n,problem:rt(b).message})),()=>d.abort()},[e,n]);let{stack:a,problem:i}=s,c=s.request!==n,u=i??a?.unavailable,h=l`<button class="small" aria-disabled=${c} onClick=${()=>c||
o(n+1)}>
		${s.request===0?"Show the stack":"Look again"}
	</button>`;return l`<${L} title="Where it is now" aside=${h}>
		<div class="inside" aria-live="polite" aria-busy=${c}>
			${s.request===0&&l`<p class="muted">
				${c?"Asking its process\u2026":"Its PHP stack shows the line. The job is not disturbed."}
			</p>`}
			${u&&l`<${G} tone="warn">There is no stack: ${u}.<//>`}
			${a&&!u&&l`<${kg} stack=${a} />`}
		</div>
		${a&&!u&&l`<${xg} stack=${a} />`}
	<//>`}var Rf=({file:e})=>e!==""&&!e.includes("/vendor/");function kg({stack:{frames:e,at:t,approximate:n}}){let o=e.find(Rf)??e.find(({file:r})=>r),s=o&&l`${o===e[0]?" at ":", called from "}
		<b><bdi>${o.file.split("/").at(-1)}</bdi>, line ${o.line}</b>`;return l`<p class="place">In <code>${e[0].function}</code>${s}</p>
		<p class="muted">Seen <${ue} at=${t} />.${n&&" The job may be further on than this line."}</p>`}function xg({stack:{frames:e,cut:t}}){return l`<div class="inside"><div class="frames" tabindex="0" role="group" aria-label="Stack">
		<ol>
			${e.map(n=>l`<li class=${Rf(n)?"own":""}>
				<bdi>${n.function}</bdi>
				${n.file&&l`<bdi class="muted">${n.file}:${n.line}</bdi>`}
			</li>`)}
		</ol>
		${t&&l`<p class="muted">The outer frames are left out.</p>`}
	</div></div>`}var Sg=8;function Tg({path:e,remote:t}){let{data:n,problem:o}=B(e,be),s=n?.output.replace(/\x1b\[[\d;]*m/g,"").trimEnd(),r=de(null),a=de(!0);Oe(()=>{a.current&&r.current?.scrollTo(0,r.current.
scrollHeight)},[s]);let i=()=>{let{scrollHeight:h=0,scrollTop:d=0,clientHeight:b=0}=r.current??{};a.current=h-d-b<Sg},c=!(t&&n?.running)&&n?.unavailable,u=n?c&&`No output can be shown: ${c}`:o?.message,
m=u?l`<p class="muted">${he(u)}</p>`:n&&l`<${Ka} />`;return l`<${L} title="Output so far"><div class="inside">
		${s?l`<pre ref=${r} onScroll=${i} tabindex="0" role="group"
				aria-label="Output so far">${s}</pre>`:m}
	</div><//>`}function Lf({job:e}){let t=hf(e,lt());if(t.length===0)return null;let[n,o]=[t.filter(Do),t.filter(i=>!Do(i))],s=n.filter(i=>i.unsure),r=ol(n.filter(i=>!i.unsure),o,s),[a]=Ba(t);return l`<${L} title="Steps"><div class="bars">
		${n.length>1&&l`<p class="longest">
			<span class="muted">Longest: </span>
			${a.name?l`<${Rt} name=${a.name} />`:l`<${Df} of=${a} />`}
			<span>, </span><b>${qf(a)}</b>
		</p>`}
		<${sl} scale=${r}><span>${Se(r.from)}</span> <span>+ ${se(un(r))}</span><//>
		<ol aria-label="Steps">
			${$f(t).map(i=>l`
				<${i.length>1?Og:Ff} key=${i[0].key} spans=${i} span=${i[0]} scale=${r} />
			`)}
		</ol>
		<p class="muted key-to-bars">
			${r.shortened.length>0&&"Where the line is dotted, time is drawn shorter. "}
			${s.length>0&&"A time with \u201Cup to\u201D includes the wait for a worker."}
		</p>
	</div><//>`}function Ff({span:e,scale:t}){let n=[Mg(e),!Do(e)&&"idle",e.open&&"open"].filter(Boolean).join(" ");return l`<li class="span">
		<span class="what"><${Df} of=${e} /></span>
		<${ar} scale=${t} of=${e} style=${n} />
		<span class="took">${qf(e)}</span>
	</li>`}function Og({spans:e,scale:t}){let[n,o]=W(!1),s={from:e[0].from,to:Math.max(...e.map(({to:r})=>r))};return l`<li class="span">
			<span class="what">
				<button class="link" aria-expanded=${n} onClick=${()=>o(!n)}>
					${n?"Fold":"Unfold"} ${q(e.length,"step")}
				</button>
			</span>
			<${ar} scale=${t} of=${s} style="calm many" />
			<span class="took muted">${se(un(s))} in all</span>
		</li>
		${n&&e.map(r=>l`<${Ff} key=${r.key} span=${r} scale=${t} />`)}`}function Mg(e){return e.failed?"bad":e.open?"accent":e.step?.timed_out?"warn":Do(e)?"good":"calm"}function qf(e){let{kind:t,open:n,unsure:o,
step:s,from:r}=e;if(t==="signal"&&!s?.started_at)return"no wait";if(!n)return`${o?"up to ":""}${se(o?un(e)||.001:un(e))}`;let a=(t==="sleep"||t==="backoff")&&s?.until;return`${Pe(un(e))} ${a?`of ${se(
E(a)-r)}`:"so far"}`}function Df({of:{kind:e,name:t,step:n,attempt:o}}){let s=l`<${Rt} name=${t} />`,r=i=>l`${s} <span class="muted">${i}</span>`;if(e==="running")return l`<b>Running now</b>`;if(o){let[
i]=$s(gs(o));return t?r(`threw in attempt ${o.attempt}`):l`<b>Attempt ${o.attempt}</b> <span class="muted">${i}</span>`}if(n?.children){let i=we({step:t,state:"",from:""});return r(l`<a href=${i}>children: ${ws(
n.children)}</a>`)}if(e==="signal")return r(n?.timed_out?"signal, timed out":"signal");if(e!=="step")return r(e==="sleep"?"sleep":"back-off");let a=n&&Xt(n);return a?r(`try ${a.number} failed`):s}var Cg=65536,Pg=262144,Eg=256;function If({payload:e,state:t,progress:n,result:o="",steps:s=[]}){return e.length+o.length>Cg?t==="reserved"&&n?Te:ze*4:s.reduce((a,i)=>a+Eg+(i.result?.length??0),0)<=Pg?
be:t==="ready"||t==="reserved"?Te:ze}function Wf({params:e}){let{queue:t="",id:n="",stack:o}=e,[s,r]=W(be),a=B(ae("queues",t,"jobs",n),s),i=ms(),{data:c,problem:u}=a,m=je(()=>new Blob([c?.payload??""]).
size,[c?.payload]);if(c&&If(c)!==s&&r(If(c)),!c||u?.status===404){let O=l`<${L}>
			<${ee} title="This job is no longer here">
				It was deleted, or completed and not kept.
				See <a href=${M("jobs",{queue:t})}>the other jobs of ${t}</a>.
			<//>
		<//>`;return l`<${$e} title="Job ${n}" above=${["Jobs",M("jobs")]} />
			${u?.status===404?O:l`<${te} of=${a} />`}`}let h=M("jobs",{queue:t,state:c.state}),d=[c.stopped?`Jobs of ${t}`:`${St[c.state]} in ${t}`,h],b=l`<${ll} job=${c} />`,w=m>=c.payload_bytes,y=location.hash,
k=O=>{location.hash===y&&Eo(O??h)};return l`<${$e} title=${c.name||`Job ${c.id}`} above=${d} badge=${b}>
			<${al} job=${c} onGone=${k} />
			${c.state==="completed"&&w&&l`<${xf} job=${c} onGone=${k} />`}
		<//>
		${c.id!==n&&l`<${G} tone="calm">
			Job <code>${n}</code> was retried. This is its newest job, <code>${c.id}</code>.
		<//>`}
		${c.dead_letter&&l`<${G} tone="calm">
			pogod has pushed this job to report a failed job. Its payload says which one.
		<//>`}
		${c.parent&&l`<${G} tone="calm">
			<${rl} parent=${c.parent} />, in its step <${Rt} name=${c.parent.step} />.
		<//>`}
		${c.awaits&&l`<${G} tone="calm"><${lr} awaits=${c.awaits} /> <${Da} job=${c} />.<//>`}
		${c.state==="delayed"&&!c.awaits&&c.due_at&&l`<${G} tone="calm">
			${Ku(c)} ${Se(E(c.due_at))} (<${ue} at=${c.due_at} />).
		<//>`}
		${c.state==="failed"&&l`<${ff} job=${c} />`}
		${c.progress&&l`<${L} title=${c.state==="reserved"?"Progress":"Last progress"}>
			<div class="inside"><${Nn} of=${c.progress} running=${c.state==="reserved"} /></div>
		<//>`}
		${c.result&&l`<${Nf} text=${c.result} />`}
		${c.state==="reserved"&&l`
			<${Af} key="${c.id} ${c.reserved_at}" job=${c} take=${!!o} />
		`}
		<${Lf} key=${c.id} job=${c} />
		<${_f} job=${c} params=${e} />
		<div class="job">
			<${L} title="History"><${Rg} job=${c} nameOf=${i} /><//>
			<div class="stack">
				<${Ef} job=${c} kept=${m} />
				<${L} title="Details"><${Ng} job=${c} /><//>
			</div>
		</div>`}function Ng({job:e}){let t=e.state==="reserved"&&el(Lo(e.worker));return l`<${Zt} rows=${[["Id",l`<code>${e.id}</code>`],["Retry of",e.original_id!==e.id&&l`<code>${e.original_id}</code>`],[
"Payload",e.payload_corrected&&"corrected by an admin"],["Job class",e.name&&l`<a href=${M("name",{name:e.name})}><${ft} name=${e.name} /></a>`],["Queue",l`<a href=${M("queue",{name:e.queue})}>${e.queue}</a>`],
["Group",e.group&&l`
			<a href=${M("jobs",{queue:e.queue,group:e.group})}><bdi>${e.group}</bdi></a>
		`],["Supervisor",t&&l`
			<a href=${M("workers",{match:t})}><bdi>${t}</bdi></a>
		`],["Tags",e.tags.length>0&&l`<div class="tags"><${hu} tags=${e.tags} /></div>`],["Priority",e.priority],[e.original_id===e.id?"Attempts":"Attempts of this retry",Kr(e)],["At most once",e.at_most_once&&
"yes"],["Time-out",e.timeout&&se(e.timeout)],["Back-off",Ju(e).map(se).join(", ")],["Expires",e.expires_at&&l`<${ue} at=${e.expires_at} />`],["Unique key",e.unique_key]]} />`}var[Bf,Ag]=[-1/0,1/0];function Rg({
job:e,nameOf:t}){let{trail:n=[],steps:o=[],awaits:s}=e,r={nameOf:t,steps:o},a=(m,h)=>[m.id===e.original_id?Bf:E(m.pushed_at),l`<${qg} key=${m.id} job=${e} of=${m} before=${h} />`],i=[...Ya(e.trail_omitted,
"earlier job"),...n.flatMap((m,h)=>[a(m,n[h-1]),...Dg(m,r)]),a(e,n.at(-1)),...Lg(e,r)],c=o.filter(({kind:m,name:h})=>m!==s?.kind||h!==s.name),u=Nu(c,i.map(([m])=>m));return l`<ol class="timeline">
		${u.flatMap((m,h)=>[m[0]&&l`<${uf} key="${m[0].kind} ${m[0].name}" steps=${m} />`,i[h]?.[1]])}
	</ol>`}function Ya(e,t){return e>0?[[Bf,l`<${Ut} title="${q(e,t)}, not kept" />`]]:[]}function Lg(e,t){let{history:n,state:o,ended_at:s}=e,r=(n[0]?.attempt??1)-1,a=o==="failed",i=Ya(r,"earlier attemp\
t");for(let[c,u]of Yr(e).entries()){let m=n[c-1]?.ended_at??(r?void 0:e.pushed_at),h=c===n.length-1;i.push([E(u.ended_at),l`
			<${jf} key="${e.id} ${c}" ...${t} open=${h} after=${m} attempt=${u}
				saidAbove=${h&&a&&u.reason===e.reason} />
		`])}return a&&s&&i.push([E(s),l`<${Ut} title="The job failed" at=${s} tone="bad" />`]),[...i,[Ag,l`<${Fg} job=${e} nameOf=${t.nameOf} />`]]}function Fg({job:e,nameOf:t}){let{state:n,awaits:o}=e;if(o){
let s=e.steps?.find(({kind:a,name:i})=>a===o.kind&&i===o.name)?.started_at,r=l`<span class="muted"><${lr} awaits=${o} /></span>`;return l`<${Ut} title=${r} at=${s} tone="accent">
			<p class="muted"><${Da} job=${e} /></p>
			${e.children&&l`<${Ia} name=${o.name} counts=${e.children} />`}
		<//>`}return n==="ready"?l`<${Ut} title="Waits for ${fo(e.waits_for)}" tone="accent" />`:n==="delayed"?l`<${Ut} title="Due" at=${e.due_at} tone="accent" />`:bs(e.worker)?l`<${Ut} title="A remote worker is about to start it" tone="accent" />`:
n==="reserved"&&l`
		<${Ut} title="Attempt ${e.attempts} is running" at=${e.reserved_at} tone="accent">
			<p class="muted">
				for ${at(e.reserved_at??e.pushed_at)}, in ${Hf(e.worker,e.reserved_by,t)}
			</p>
			${e.lease_ends_at&&l`<p class="muted">
				It times out <${ue} at=${e.lease_ends_at} />. A remote worker’s stack is unavailable.
			</p>`}
		<//>
	`}function Hf(e,t,n){let o=Lo(e);return o?l`the remote worker <bdi>${o}</bdi>`:`${e} on ${n(t)}`}function qg({job:e,of:{id:t,pushed_at:n},before:o}){let s=l`as job <code>${t}</code> `;if(t===e.original_id)
return l`<${Ut} title="Pushed" at=${n}>
			<p class="muted">${t!==e.id&&s}<${Zr} origin=${e.origin} /></p>
		<//>`;let r=!o||o.outcome==="failed"?"Retried":"Run again";return l`<${Ut} title=${o?.corrected?`${r} with a corrected payload`:r} at=${n} tone="accent">
		<p class="muted">${s}</p>
	<//>`}function Dg(e,t){let{history:n,reason:o}=e,s=n[0]?n[0].attempt-1:e.attempts,r=n.at(-1)?.reason.startsWith(o),a=Ya(s,"attempt");for(let[i,c]of n.entries())a.push([E(c.ended_at),l`
			<${jf} key="${e.id} ${i}" ...${t} open=${!1} attempt=${c}
				after=${n[i-1]?.ended_at??(s?void 0:e.pushed_at)} />
		`]);return e.outcome==="failed"&&a.push([E(e.ended_at),l`<${Ut} title="The job failed" at=${e.ended_at} tone="bad">
			${!r&&l`<${An} text=${o} />`}
		<//>`]),a}function jf({attempt:e,after:t,open:n,saidAbove:o,nameOf:s,steps:r}){let a=je(()=>gs(e),[e.ended_at,e.reason,e.output]),[i,c]=$s(a),u=se(E(a.ended_at)-E(a.started_at)),m=a.outcome==="postp\
oned"&&", and spent no attempt",h=m?Gu(a,r):`Attempt ${a.attempt} ${i}`,d=t&&!r.some(b=>b.started_at)?E(a.started_at)-E(t):0;return l`<${Ut} title=${h} at=${r.length?a.ended_at:a.started_at} tone=${c}>
		<p class="muted">
			${d>=1&&`began ${Pe(d)} later, `}ran ${u} in ${Hf(a.worker,a.node,s)}${m}
		</p>
		${!m&&a.outcome!=="acked"&&l`<${Ig} attempt=${a} steps=${r} />`}
		${!o&&l`<${An} text=${a.reason} open=${n} />`}
		<${_s} text=${a.output} open=${n} />
		${n&&!m&&!e.output&&l`<${Ka} />`}
	<//>`}function Ig({attempt:e,steps:t}){if(e.failed_step)return l`<p>The step <${Rt} name=${e.failed_step} /> has thrown.</p>`;let n=Qu(e,t);return n&&l`<p class="muted">The last finished step was <${Rt} name=${n.
name} />.</p>`}function mo(e){let[t,n]=W(!1),o=B(e?le("jobs/reasons",e):"",t?300:Te);return Et(()=>n(o.data?.complete===!1&&!o.problem),[o.data,o.problem]),o}function ho({polled:e,filter:t,most:n=6}){let[o,s]=W(!1),
{reasons:r=[],complete:a=!0,other:i=0}=e.data??{},c=[{title:"Reason",cell:({key:m,label:h})=>l`<a class="row two-lines whole" title=${Pn(h)}
					href=${M("jobs",{state:"failed",...t,reason:m})}>
				${fs(h)||"No reason was given"}
			</a>`},{title:"Latest",style:"number w8 medium muted",cell:m=>l`<${ue} at=${m.newest_at} />`},{title:"Jobs",style:"number w6",cell:m=>l`<b class="bad">${C(m.count)}</b>`}],u=r.length>n&&l`<button class="link" onClick=${()=>s(
!o)}>
		${o?"Show fewer":`Show all ${q(r.length,"reason")}`}
	</button>`;return l`<${L} title="Failures by reason" aside=${a?u:"Still counting\u2026"}>
		${!e.data&&l`<${te} of=${e} />`}
		${e.data&&r.length===0&&a&&l`<${ee} title="No failed jobs">
			A job that has used up its attempts is kept here, until you retry or delete it.
		<//>`}
		${r.length>0&&l`
			<${ve} label="Failures by reason" columns=${c} rows=${o?r:r.slice(0,n)}
				id=${m=>m.key} />
		`}
		${i>0&&l`<footer>And ${q(i,"job")} with rarer reasons.</footer>`}
	<//>`}var Wg=["reasons","messages","names","queues"],Bg=1e3,Hg=5,zf=()=>({reasons:new Map,messages:new Map,names:new Map,queues:new Map});function Uf(e,t){for(let n of Wg){let o=e[n];for(let{text:s,count:r}of t[n])
(o.has(s)||o.size<Bg)&&o.set(s,(o.get(s)??0)+r)}}function Vf({messages:e,reasons:t}){let[n=""]=(e.size===1?e:t).keys();return Pn(n)}function Jf({contents:e,total:t,ofGroup:n}){let o=a=>Pn(a)||"No reas\
on was given",[s,r]=n?["Messages",e.messages]:["Reasons",e.reasons];return l`<div class="contents" tabindex="0" role="group" aria-label="What these jobs are">
		<${Za} title="Queues" shares=${e.queues} total=${t} show=${String} />
		<${Za} title="Job classes" shares=${e.names} total=${t}
			show=${a=>a||"No class"} />
		<${Za} title=${s} shares=${r} total=${t} show=${o} />
	</div>`}function Za({title:e,shares:t,total:n,show:o}){if(t.size===0)return null;let s=[...t].sort((a,i)=>i[1]-a[1]).slice(0,Hg),r=s.reduce((a,[,i])=>a-i,n);return l`<h3>${e}</h3>
		<ul>
			${s.map(([a,i])=>l`<li><b>${C(i)}</b> <bdi>${o(a)}</bdi></li>`)}
			${r>0&&l`<li class="muted"><b>${C(r)}</b> <span>more</span></li>`}
		</ul>`}function il(e){return e?{failed:"Failed",completed:"Ended"}[e]??"Pushed":"Ended or pushed"}var Gf=e=>/^\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:\d\d)$/.test(e)&&!isNaN(E(e));function Qf(e){return e.trim().
toLowerCase()==="reload"?"PHP's last reload":e.trim().toLowerCase()==="previous-reload"?"PHP's reload before the last":Gf(e)?Se(E(e)):/^\d{4}[-/]/.test(e)?/(?:Z|UTC|GMT|:\d\d\s*[+-][\d:]+)$/i.test(e)?
e:`${e} UTC`:/^[\d.]+$/.test(e)?`${e} s ago`:`${e} ago`}var jg=[["","Any time"],["reload","Since PHP reloaded"],["1h","1 hour"],["24h","24 hours"]];function Kf({filter:e,reloadedAt:t}){let{since:n="",
before:o,state:s}=e,r=`This node last reloaded or started on ${Se(E(t))}`,a=()=>jn(i=>l`<${zg} filter=${e} close=${i} />`);return l`<div class="period">
		<div class="choice" role="group" aria-label="${il(s)} when">
			${jg.map(([i,c])=>l`<a href=${we({since:i,before:""})}
				title=${i==="reload"?r:void 0} aria-current=${i===n&&!o}>${c}</a>`)}
		</div>
		<button class="link" onClick=${a}>Other times…</button>
		${n==="reload"&&l`<a href=${we({since:"previous-reload"})}>Since the reload before</a>`}
	</div>`}function Xa(e=""){if(!Gf(e))return"";let t=new Date(e);return new Date(t.getTime()-t.getTimezoneOffset()*6e4).toISOString().slice(0,16)}function zg({filter:e,close:t}){function n(s){s.preventDefault();
let r=new FormData(s.target),a=i=>r.get(i)?new Date(String(r.get(i))).toISOString():"";t(),io(we({since:a("since"),before:a("before")}))}let o=Xa(new Date().toISOString());return l`<form onSubmit=${n}>
		<h2 id="question">${il(e.state)} when?</h2>
		<${Jn} label="Since">
			<input type="datetime-local" name="since" max=${o} defaultValue=${Xa(e.since)} />
		<//>
		<${Jn} label="Before">
			<input type="datetime-local" name="before" max=${o} defaultValue=${Xa(e.before)} />
		<//>
		<p>Times are in ${Intl.DateTimeFormat().resolvedOptions().timeZone}. An empty field sets no limit.</p>
		<div class="actions">
			<button type="button" onClick=${t}>Cancel</button>
			<button class="primary">Show jobs</button>
		</div>
	</form>`}var Yf={state:"State",queue:"Queue",q:"Search",id:"Id",name:"Class",name_contains:"Class contains",unnamed:"Class",tag:"Tag",group:"Group",text:"Payload contains",error:"Error contains",reason:"Reason",
dead_letter:"Failure notices",awaits_signal:"Waits for a signal",since:"since",before:"before"},Zf={...Object.fromEntries(Object.keys(Yf).map(e=>[e,null])),state:Object.keys(St),unnamed:["1","true"],dead_letter:[
"1"],awaits_signal:["0"]};function Xf(e,t){return Gn(t)&&!e.id?{dead_letter:"0",...e}:e}var Gn=e=>!!e.uses;function cl(e,t){return Object.entries(Yf).filter(([n])=>e[n]).map(([n,o])=>{let s=e[n];if(n===
"since"||n==="before")return{key:n,label:`${il(e.state)} ${o}`,value:Qf(s)};if(n==="dead_letter"||n==="awaits_signal")return{key:n,label:o,value:s==="0"?"left out":"only these"};let r=St[s];return{key:n,
label:o,value:{state:r,unnamed:"none",reason:t||`group ${s}`}[n]??s}})}function ei(e){let t=["state","queue","name","name_contains","unnamed","reason","dead_letter","since","before"];return Object.keys(
e).every(n=>t.includes(n))}var fl={path:"jobs/retry",verb:"Retry",doing:"Retrying",done:"Retried",effect:"Each becomes a new job in its queue. One with steps goes on from its failed step, or failed children.",skips:", had a uni\
que key that is taken, or had a parent that has gone on"},Ug={...fl,effect:"Each becomes a new job in its queue. One with steps repeats them all, and pushes their jobs again.",options:{from_start:"tru\
e"}},cr={path:"jobs/run",verb:"Run",doing:"Making ready",done:"Made ready",effect:"Their delay, back-off or sleep ends now. A wait for a signal or for children goes on.",skips:", or waited for a signa\
l or for children"},ed={...cr,effect:"Their delay, back-off or sleep ends now. Each wait for a signal times out, and its job then refuses the signal. A wait for children goes on.",danger:!0,skips:", o\
r waited for children",options:{time_out_waits:"true"}},ul={path:"jobs/delete",verb:"Delete",doing:"Deleting",done:"Deleted",effect:"This cannot be undone. Their unfinished children are cancelled.",danger:!0},
Vg={...ul,effect:"This cannot be undone. Their unfinished children go on."},Jg={...ul,verb:"Stop",doing:"Stopping",done:"Stopped",effect:`They are interrupted, and not tried again. Their unfinished ch\
ildren are cancelled. ${Zu}`},Gg=new Map([["failed",[fl,Vg]],["delayed",[cr,ul]],["ready",[ul]],["reserved",[Jg]]]),Qg=new Map([[fl,{label:"Retry jobs with steps from the start",deed:Ug}],[cr,{label:"\
Also time out the waits for a signal",deed:ed}]]);function td({filter:e,reason:t,overview:n}){return tt()?Gg.get(e.state)?.map(o=>{let s=o===cr&&!Gn(n)?ed:o,r=()=>jn(a=>l`
			<${Yg} deed=${s} filter=${e} reason=${t} close=${a} />
		`);return l`<button key=${o.verb} class=${o===fl?"primary":""} onClick=${r}>
			${o===cr?"Run all now\u2026":`${o.verb} all\u2026`}
		</button>`}):null}function Kg(e){let t={matched:0,until:"",contents:zf(),share:0,done:0,skipped:0},[n,o]=W({phase:"counting",filter:e,...t}),s=de(!1),r=e.q?{wide:"true"}:void 0;async function a(){let u=[
"queue","state","dead_letter","awaits_signal"],m=Object.keys(e).every(d=>u.includes(d))?"":1,h=n;try{for(let d="",b=0;d!==null&&!s.current;){let w=await Cn(le("jobs/count",{...h.filter,...r,contents:m,
cursor:d}));[d,b]=[w.next_cursor,b+w.scanned],w.contents&&Uf(h.contents,w.contents);let{since:y,before:k}=w;h={...h,filter:{...h.filter,...y&&{since:y},...k&&{before:k}},matched:h.matched+w.count,until:h.
until||(w.until??""),share:b/(w.total||1)},o({...h,phase:d===null?"asking":"counting"})}}catch(d){o({...h,phase:"asking",matched:0,problem:rt(d)})}}async function i(u){let m={...n,phase:"acting"},h="";
try{for(;h!==null&&!s.current;){o(m);let d={...m.filter,...r,...u.options,until:m.until,...h&&{cursor:h}},b=await ye("POST",u.path,d);h=b.next_cursor,m={...m,done:m.done+b.count,skipped:m.skipped+(b.skipped??
0)}}}catch(d){let b=rt(d);m={...m,done:m.done+b.count,problem:b}}o({...m,phase:"ended",stopped:h!==null}),ao()}let c=()=>void(s.current=!0);return Oe(()=>(a(),c),[]),{progress:n,act:i,halt:c}}function Yg({
deed:e,filter:t,reason:n,close:o}){let[s,r]=W(e),a=Qg.get(e),i=a&&l`<label class="option">
		<input type="checkbox" checked=${s!==e}
			onChange=${()=>r(s===e?a.deed:e)} />
		<span>${a.label}</span>
	</label>`;return l`<${Zg} deed=${s} filter=${t} reason=${n} option=${i} close=${o} />`}function Zg({deed:e,filter:t,reason:n,option:o,close:s}){let{progress:r,act:a,halt:i}=Kg(t),{phase:c,matched:u,done:m,
skipped:h,stopped:d,problem:b}=r,w=q(u,"job"),y=c==="asking"&&u>0,k={...r.filter,queue:t.queue??"all queues"},O=cl(k,Vf(r.contents)||n),x=de(null);Oe(()=>{(c==="counting"||c==="acting")&&x.current?.focus()},
[c]);let N={counting:"Counting\u2026",asking:u?`${e.verb} ${w}?`:b?"The jobs could not be counted":"No job matches",acting:`${e.doing} ${w}\u2026`,ended:`${e.done} ${q(m,"job")}`}[c],T=h?e.skips??"":"",
z=m<u?`The other ${q(u-m,"job")} had changed meanwhile${T}.`:"",F={counting:`${w} so far.`,asking:u?`${e.effect} Jobs that arrive from now on are left alone.`:"",acting:`${q(m,"job")} so far. It goes \
on while this stays open.`,ended:d?`It ended before all ${w} were done.`:z}[c];return l`<h2 id="question" aria-live="polite">${N}</h2>
		<${Zt} rows=${O.map(({label:re,value:Z})=>[re,l`<bdi>${Z}</bdi>`])} />
		${y&&r.contents.queues.size>0&&l`
			<${Jf} contents=${r.contents} total=${u} ofGroup=${!!t.reason} />
		`}
		<p>${F}</p>
		${y&&o}
		${c==="counting"&&l`<progress aria-label="Counted" value=${r.share}></progress>`}
		${c==="acting"&&l`<progress aria-label=${e.done} value=${(m+h)/u}></progress>`}
		${b&&l`<${G} tone="bad">${he(b.message)}<//>`}
		<div class="actions">
			<button ref=${x} onClick=${c==="acting"?i:s}>
				${c==="acting"?"Stop here":y||c==="counting"?"Cancel":"Close"}
			</button>
			${y&&l`<button class=${e.danger?"danger":"primary"} onClick=${()=>a(e)}>
				${e.verb} ${w}
			</button>`}
		</div>`}var nd=6,ti=100;function od({queue:{queue:e,groups:t,limits:n}}){let[o,s]=W(!1),r=le(ae("queues",e,"groups"),{limit:o?ti:nd}),a=B(t>0?r:"",Te),{groups:i=[],total:c=0}=a.data??{},u=de(!1);if(u.current||=
t>0||!!n.group_concurrency||!!n.group_rate,!u.current)return null;let m=c>nd&&l`<span>${q(c,"group")}</span>
		<button class="link" onClick=${()=>s(!o)}>
			${o?"Show fewer":c>ti?`Show ${C(ti)}`:"Show all"}
		</button>`;return l`<${L} title="Largest groups" aside=${m}>
		${t>0&&!a.data?l`<${te} of=${a} />`:i.length===0&&l`<${ee} title="No groups now">A group shows while it has jobs to run.<//>`}
		${i.length>0&&l`<${Xg} queue=${e} groups=${i} />`}
	<//>`}function Xg({queue:e,groups:t}){let n=[{title:"Group",cell:({group:o,held_until:s,waits_for:r})=>l`<div class="with-badge">
					<a class="row" href=${M("jobs",{queue:e,group:o})} title=${o}><bdi>${o}</bdi></a>
				</div>
				<p class=${s?"warn":"muted"}>
					${s?`Held for ${Pe(E(s)-lt())}`:nl(r)}
				</p>`},{title:"Ready",style:"number w6",cell:({group:o,pending:s})=>l`<${zn} n=${s} label="ready in ${o}"
				href=${M("jobs",{queue:e,group:o,state:"ready"})} />`},{title:St.reserved,style:"number w6 small",cell:({group:o,reserved:s})=>l`<${zn} n=${s} label="running in ${o}"
				href=${M("jobs",{queue:e,group:o,state:"reserved"})} />`},tt()&&{title:"Actions",style:"buttons w7",cell:o=>l`<${ni} queue=${e} group=${o.group} held=${!!o.held_until} style="small" />`}];return l`<${ve} label="Largest groups" columns=${n} rows=${t}
		id=${o=>o.group} />`}function ni({queue:e,group:t,held:n,style:o}){let s=async()=>(await ye("POST",ae("queues",e,"resume"),{group:t}),{text:`Resumed the group ${t}.`});return n?l`<${ot} verb="Resume" of="the group ${t}" act=${s} style=${o} />`:
l`<${po} label="Hold…" of="the group ${t}" style=${o} verb="Hold" act=${async a=>(await ye("POST",ae("queues",e,"pause"),{group:t,for:Number(a.for)}),`The group ${t} is held for ${Pe(Number(a.for))}\
.`)}
			title=${l`Hold the group <bdi>${t}</bdi>`}>
		<p>What runs now will finish. Its other jobs wait, and spend no attempt. The rest of ${e} goes on.</p>
		<${ir} />
	<//>`}function oi(e){let[t,n]=W(!1),{data:o,problem:s}=B(t?"":le("forecasts",{queue:e}),Te);if(s?.status===404&&n(!0),!t)return r=>r.pending>0&&!s?o?.forecasts.find(a=>a.queue===r.queue):void 0}function eb(e){
let t=e<60?5:e<3600?60:600;return Pe(Math.max(Math.round(e/t),1)*t).replaceAll(" ","\xA0")}function si({outlook:e,clears_in:t,per_minute:n}){switch(e){case"clears":return`clears in about ${eb(t??0)}`;case"\
grows":return`grows by ${nt(n)} a minute`;case"steady":return"hardly changes";case"unserved":return"stays without a worker";case"unknown":return"has no forecast yet";default:return`stays while ${e}`}}var tb="uplot",nb="u-hz",ob="u-vt",sb="u-title",rb="u-wrap",lb="u-under",ab="u-over",ib="u-axis",Bo="u-off",cb="u-select",ub="u-cursor-x",fb="u-cursor-y",db="u-cursor-pt",pb="u-legend",mb="u-live",hb="\
u-inline",$b="u-series",gb="u-marker",sd="u-label",bb="u-value",fr="width",dr="height";var rd="bottom",ys="left",ri="right",vi="#000",ld=vi+"0",li="mousemove",ad="mousedown",ai="mouseup",id="mouseenter",cd="mouseleave",ud="dblclick",_b="resize",wb="scroll",fd="change",$l="dppxchange",ki="\
--",Ms=typeof window<"u",di=Ms?document:null,ks=Ms?window:null,yb=Ms?navigator:null,Re,dl;function pi(){let e=devicePixelRatio;Re!=e&&(Re=e,dl&&hi(fd,dl,pi),dl=matchMedia(`(min-resolution: ${Re-.001}d\
ppx) and (max-resolution: ${Re+.001}dppx)`),Ho(fd,dl,pi),ks.dispatchEvent(new CustomEvent($l)))}function en(e,t){if(t!=null){let n=e.classList;!n.contains(t)&&n.add(t)}}function mi(e,t){let n=e.classList;
n.contains(t)&&n.remove(t)}function Ke(e,t,n){e.style[t]=n+"px"}function _n(e,t,n,o){let s=di.createElement(e);return t!=null&&en(s,t),n?.insertBefore(s,o),s}function fn(e,t){return _n("div",e,t)}var dd=new WeakMap;
function Rn(e,t,n,o,s){let r="translate("+t+"px,"+n+"px)",a=dd.get(e);r!=a&&(e.style.transform=r,dd.set(e,r),t<0||n<0||t>o||n>s?en(e,Bo):mi(e,Bo))}var pd=new WeakMap;function md(e,t,n){let o=t+n,s=pd.
get(e);o!=s&&(pd.set(e,o),e.style.background=t,e.style.borderColor=n)}var hd=new WeakMap;function $d(e,t,n,o){let s=t+""+n,r=hd.get(e);s!=r&&(hd.set(e,s),e.style.height=n+"px",e.style.width=t+"px",e.style.
marginLeft=o?-t/2+"px":0,e.style.marginTop=o?-n/2+"px":0)}var xi={passive:!0},vb={...xi,capture:!0};function Ho(e,t,n,o){t.addEventListener(e,n,o?vb:xi)}function hi(e,t,n,o){t.removeEventListener(e,n,
xi)}Ms&&pi();function wn(e,t,n,o){let s;n=n||0,o=o||t.length-1;let r=o<=2147483647;for(;o-n>1;)s=r?n+o>>1:tn((n+o)/2),t[s]<e?n=s:o=s;return e-t[n]<=t[o]-e?n:o}function zd(e){return(n,o,s)=>{let r=-1,a=-1;
for(let i=o;i<=s;i++)if(e(n[i])){r=i;break}for(let i=s;i>=o;i--)if(e(n[i])){a=i;break}return[r,a]}}var Ud=e=>e!=null,Vd=e=>e!=null&&e>0,_l=zd(Ud),kb=zd(Vd);function xb(e,t,n,o=0,s=!1){let r=s?kb:_l,a=s?
Vd:Ud;[t,n]=r(e,t,n);let i=e[t],c=e[t];if(t>-1)if(o==1)i=e[t],c=e[n];else if(o==-1)i=e[n],c=e[t];else for(let u=t;u<=n;u++){let m=e[u];a(m)&&(m<i?i=m:m>c&&(c=m))}return[i??Ie,c??-Ie]}function wl(e,t,n,o){
let s=_d(e),r=_d(t);e==t&&(s==-1?(e*=n,t/=n):(e/=n,t*=n));let a=n==10?Qn:Jd,i=s==1?tn:dn,c=r==1?dn:tn,u=i(a(bt(e))),m=c(a(bt(t))),h=xs(n,u),d=xs(n,m);return n==10&&(u<0&&(h=We(h,-u)),m<0&&(d=We(d,-m))),
o||n==2?(e=h*s,t=d*r):(e=Yd(e,h),t=yl(t,d)),[e,t]}function Si(e,t,n,o){let s=wl(e,t,n,o);return e==0&&(s[0]=0),t==0&&(s[1]=0),s}var Ti=.1,gd={mode:3,pad:Ti},mr={pad:0,soft:null,mode:0},Sb={min:mr,max:mr};
function gl(e,t,n,o){return vl(n)?bd(e,t,n):(mr.pad=n,mr.soft=o?0:null,mr.mode=o?3:0,bd(e,t,Sb))}function Ne(e,t){return e??t}function Tb(e,t,n){for(t=Ne(t,0),n=Ne(n,e.length-1);t<=n;){if(e[t]!=null)return!0;
t++}return!1}function bd(e,t,n){let o=n.min,s=n.max,r=Ne(o.pad,0),a=Ne(s.pad,0),i=Ne(o.hard,-Ie),c=Ne(s.hard,Ie),u=Ne(o.soft,Ie),m=Ne(s.soft,-Ie),h=Ne(o.mode,0),d=Ne(s.mode,0),b=t-e,w=Qn(b),y=Wt(bt(e),
bt(t)),k=Qn(y),O=bt(k-w);(b<1e-24||O>10)&&(b=0,(e==0||t==0)&&(b=1e-24,h==2&&u!=Ie&&(r=0),d==2&&m!=-Ie&&(a=0)));let x=b||y||1e3,N=Qn(x),T=xs(10,tn(N)),z=x*(b==0?e==0?.1:1:r),F=We(Yd(e-z,T/10),24),re=e>=
u&&(h==1||h==3&&F<=u||h==2&&F>=u)?u:Ie,Z=Wt(i,F<re&&e>=re?re:yn(re,F)),pe=x*(b==0?t==0?.1:1:a),K=We(yl(t+pe,T/10),24),R=t<=m&&(d==1||d==3&&K>=m||d==2&&K<=m)?m:-Ie,me=yn(c,K>R&&t<=R?R:Wt(R,K));return Z==
me&&Z==0&&(me=100),[Z,me]}var Ob=new Intl.NumberFormat(Ms?yb.language:"en-US"),Oi=e=>Ob.format(e),nn=Math,hl=nn.PI,bt=nn.abs,tn=nn.floor,gt=nn.round,dn=nn.ceil,yn=nn.min,Wt=nn.max,xs=nn.pow,_d=nn.sign,
Qn=nn.log10,Jd=nn.log2,Mb=(e,t=1)=>nn.sinh(e)*t,ii=(e,t=1)=>nn.asinh(e/t),Ie=1/0;function wd(e){return(Qn((e^e>>31)-(e>>31))|0)+1}function $i(e,t,n){return yn(Wt(e,t),n)}function Gd(e){return typeof e==
"function"}function ke(e){return Gd(e)?e:()=>e}var Cb=()=>{},Qd=e=>e,Kd=(e,t)=>t,Pb=e=>null,yd=e=>!0,vd=(e,t)=>e==t,Eb=/\.\d*?(?=9{6,}|0{6,})/gm,jo=e=>{if(Xd(e)||go.has(e))return e;let t=`${e}`,n=t.match(
Eb);if(n==null)return e;let o=n[0].length-1;if(t.indexOf("e-")!=-1){let[s,r]=t.split("e");return+`${jo(s)}e${r}`}return We(e,o)};function Io(e,t){return jo(We(jo(e/t))*t)}function yl(e,t){return jo(dn(
jo(e/t))*t)}function Yd(e,t){return jo(tn(jo(e/t))*t)}function We(e,t=0){if(Xd(e))return e;let n=10**t,o=e*n*(1+Number.EPSILON);return gt(o)/n}var go=new Map;function Zd(e){return((""+e).split(".")[1]||
"").length}function $r(e,t,n,o){let s=[],r=o.map(Zd);for(let a=t;a<n;a++){let i=bt(a),c=We(xs(e,a),i);for(let u=0;u<o.length;u++){let m=e==10?+`${o[u]}e${a}`:o[u]*c,h=(a>=0?0:i)+(a>=r[u]?0:r[u]),d=e==
10?m:We(m,h);s.push(d),go.set(d,h)}}return s}var hr={},Mi=[],Ss=[null,null],$o=Array.isArray,Xd=Number.isInteger,Nb=e=>e===void 0;function kd(e){return typeof e=="string"}function vl(e){let t=!1;if(e!=
null){let n=e.constructor;t=n==null||n==Object}return t}function Ab(e){return e!=null&&typeof e=="object"}var Rb=Object.getPrototypeOf(Uint8Array),ep="__proto__";function Ts(e,t=vl){let n;if($o(e)){let o=e.
find(s=>s!=null);if($o(o)||t(o)){n=Array(e.length);for(let s=0;s<e.length;s++)n[s]=Ts(e[s],t)}else n=e.slice()}else if(e instanceof Rb)n=e.slice();else if(t(e)){n={};for(let o in e)o!=ep&&(n[o]=Ts(e[o],
t))}else n=e;return n}function mt(e){let t=arguments;for(let n=1;n<t.length;n++){let o=t[n];for(let s in o)s!=ep&&(vl(e[s])?mt(e[s],Ts(o[s])):e[s]=Ts(o[s]))}return e}var Lb=0,Fb=1,qb=2;function Db(e,t,n){
for(let o=0,s,r=-1;o<t.length;o++){let a=t[o];if(a>r){for(s=a-1;s>=0&&e[s]==null;)e[s--]=null;for(s=a+1;s<n&&e[s]==null;)e[r=s++]=null}}}function Ib(e,t){if(Hb(e)){let a=e[0].slice();for(let i=1;i<e.length;i++)
a.push(...e[i].slice(1));return jb(a[0])||(a=Bb(a)),a}let n=new Set;for(let a=0;a<e.length;a++){let c=e[a][0],u=c.length;for(let m=0;m<u;m++)n.add(c[m])}let o=[Array.from(n).sort((a,i)=>a-i)],s=o[0].length,
r=new Map;for(let a=0;a<s;a++)r.set(o[0][a],a);for(let a=0;a<e.length;a++){let i=e[a],c=i[0];for(let u=1;u<i.length;u++){let m=i[u],h=Array(s).fill(void 0),d=t?t[a][u]:Fb,b=[];for(let w=0;w<m.length;w++){
let y=m[w],k=r.get(c[w]);y===null?d!=Lb&&(h[k]=y,d==qb&&b.push(k)):h[k]=y}Db(h,b,s),o.push(h)}}return o}var Wb=typeof queueMicrotask>"u"?e=>Promise.resolve().then(e):queueMicrotask;function Bb(e){let t=e[0],
n=t.length,o=Array(n);for(let r=0;r<o.length;r++)o[r]=r;o.sort((r,a)=>t[r]-t[a]);let s=[];for(let r=0;r<e.length;r++){let a=e[r],i=Array(n);for(let c=0;c<n;c++)i[c]=a[o[c]];s.push(i)}return s}function Hb(e){
let t=e[0][0],n=t.length;for(let o=1;o<e.length;o++){let s=e[o][0];if(s.length!=n)return!1;if(s!=t){for(let r=0;r<n;r++)if(s[r]!=t[r])return!1}}return!0}function jb(e,t=100){let n=e.length;if(n<=1)return!0;
let o=0,s=n-1;for(;o<=s&&e[o]==null;)o++;for(;s>=o&&e[s]==null;)s--;if(s<=o)return!0;let r=Wt(1,tn((s-o+1)/t));for(let a=e[o],i=o+r;i<=s;i+=r){let c=e[i];if(c!=null){if(c<=a)return!1;a=c}}return!0}var tp=[
"January","February","March","April","May","June","July","August","September","October","November","December"],np=["Sunday","Monday","Tuesday","Wednesday","Thursday","Friday","Saturday"];function op(e){
return e.slice(0,3)}var zb=np.map(op),Ub=tp.map(op),Vb={MMMM:tp,MMM:Ub,WWWW:np,WWW:zb};function ur(e){return(e<10?"0":"")+e}function Jb(e){return(e<10?"00":e<100?"0":"")+e}var Gb={YYYY:e=>e.getFullYear(),
YY:e=>(e.getFullYear()+"").slice(2),MMMM:(e,t)=>t.MMMM[e.getMonth()],MMM:(e,t)=>t.MMM[e.getMonth()],MM:e=>ur(e.getMonth()+1),M:e=>e.getMonth()+1,DD:e=>ur(e.getDate()),D:e=>e.getDate(),WWWW:(e,t)=>t.WWWW[e.
getDay()],WWW:(e,t)=>t.WWW[e.getDay()],HH:e=>ur(e.getHours()),H:e=>e.getHours(),h:e=>{let t=e.getHours();return t==0?12:t>12?t-12:t},AA:e=>e.getHours()>=12?"PM":"AM",aa:e=>e.getHours()>=12?"pm":"am",a:e=>e.
getHours()>=12?"p":"a",mm:e=>ur(e.getMinutes()),m:e=>e.getMinutes(),ss:e=>ur(e.getSeconds()),s:e=>e.getSeconds(),fff:e=>Jb(e.getMilliseconds())};function Ci(e,t){t=t||Vb;let n=[],o=/\{([a-z]+)\}|[^{]+/gi,
s;for(;s=o.exec(e);)n.push(s[0][0]=="{"?Gb[s[1]]:s[0]);return r=>{let a="";for(let i=0;i<n.length;i++)a+=typeof n[i]=="string"?n[i]:n[i](r,t);return a}}var Qb=new Intl.DateTimeFormat().resolvedOptions().
timeZone;function Kb(e,t){let n;return t=="UTC"||t=="Etc/UTC"?n=new Date(+e+e.getTimezoneOffset()*6e4):t==Qb?n=e:(n=new Date(e.toLocaleString("en-US",{timeZone:t})),n.setMilliseconds(e.getMilliseconds())),
n}var sp=e=>e%1==0,bl=[1,2,2.5,5],Yb=$r(10,-32,0,bl),rp=$r(10,0,32,bl),Zb=rp.filter(sp),Wo=Yb.concat(rp),Pi=`
`,lp="{YYYY}",xd=Pi+lp,ap="{M}/{D}",pr=Pi+ap,pl=pr+"/{YY}",ip="{aa}",Xb="{h}:{mm}",vs=Xb+ip,Sd=Pi+vs,Td=":{ss}",Fe=null;function cp(e){let t=e*1e3,n=t*60,o=n*60,s=o*24,r=s*30,a=s*365,c=(e==1?$r(10,0,3,
bl).filter(sp):$r(10,-3,0,bl)).concat([t,t*5,t*10,t*15,t*30,n,n*5,n*10,n*15,n*30,o,o*2,o*3,o*4,o*6,o*8,o*12,s,s*2,s*3,s*4,s*5,s*6,s*7,s*8,s*9,s*10,s*15,r,r*2,r*3,r*4,r*6,a,a*2,a*5,a*10,a*25,a*50,a*100]),
u=[[a,lp,Fe,Fe,Fe,Fe,Fe,Fe,1],[s*28,"{MMM}",xd,Fe,Fe,Fe,Fe,Fe,1],[s,ap,xd,Fe,Fe,Fe,Fe,Fe,1],[o,"{h}"+ip,pl,Fe,pr,Fe,Fe,Fe,1],[n,vs,pl,Fe,pr,Fe,Fe,Fe,1],[t,Td,pl+" "+vs,Fe,pr+" "+vs,Fe,Sd,Fe,1],[e,Td+"\
.{fff}",pl+" "+vs,Fe,pr+" "+vs,Fe,Sd,Fe,1]];function m(h){return(d,b,w,y,k,O)=>{let x=[],N=k>=a,T=k>=r&&k<a,z=h(w),F=We(z*e,3),re=ci(z.getFullYear(),N?0:z.getMonth(),T||N?1:z.getDate()),Z=We(re*e,3);if(T||
N){let pe=T?k/r:0,K=N?k/a:0,R=F==Z?F:We(ci(re.getFullYear()+K,re.getMonth()+pe,1)*e,3),me=new Date(gt(R/e)),U=me.getFullYear(),ne=me.getMonth();for(let Y=0;R<=y;Y++){let xe=ci(U+K*Y,ne+pe*Y,1),Q=xe-h(
We(xe*e,3));R=We((+xe+Q)*e,3),R<=y&&x.push(R)}}else{let pe=k>=s?s:k,K=tn(w)-tn(F),R=Z+K+yl(F-Z,pe);x.push(R);let me=h(R),U=me.getHours()+me.getMinutes()/n+me.getSeconds()/o,ne=k/o,Y=d.axes[b]._space,xe=O/
Y;for(;R=We(R+k,e==1?0:3),!(R>y);)if(ne>1){let Q=tn(We(U+ne,6))%24,Me=h(R).getHours()-Q;Me>1&&(Me=-1),R-=Me*o,U=(U+ne)%24;let qe=x[x.length-1];We((R-qe)/k,3)*xe>=.7&&x.push(R)}else x.push(R)}return x}}
return[c,u,m]}var[e0,t0,n0]=cp(1),[o0,s0,r0]=cp(.001);$r(2,-53,53,[1]);function Od(e,t){return e.map(n=>n.map((o,s)=>s==0||s==8||o==null?o:t(s==1||n[8]==0?o:n[1]+o)))}function Md(e,t){return(n,o,s,r,a)=>{
let i=t.find(w=>a>=w[0])||t[t.length-1],c,u,m,h,d,b;return o.map(w=>{let y=e(w),k=y.getFullYear(),O=y.getMonth(),x=y.getDate(),N=y.getHours(),T=y.getMinutes(),z=y.getSeconds(),F=k!=c&&i[2]||O!=u&&i[3]||
x!=m&&i[4]||N!=h&&i[5]||T!=d&&i[6]||z!=b&&i[7]||i[1];return c=k,u=O,m=x,h=N,d=T,b=z,F(y)})}}function l0(e,t){let n=Ci(t);return(o,s,r,a,i)=>s.map(c=>n(e(c)))}function ci(e,t,n){return new Date(e,t,n)}
function Cd(e,t){return t(e)}var a0="{YYYY}-{MM}-{DD} {h}:{mm}{aa}";function Pd(e,t){return(n,o,s,r)=>r==null?ki:t(e(o))}function i0(e,t){let n=e.series[t];return n.width?n.stroke(e,t):n.points.width?
n.points.stroke(e,t):null}function c0(e,t){return e.series[t].fill(e,t)}var u0={show:!0,live:!0,isolate:!1,mount:Cb,markers:{show:!0,width:2,stroke:i0,fill:c0,dash:"solid"},idx:null,idxs:null,values:[]};
function f0(e,t){let n=e.cursor.points,o=fn(),s=n.size(e,t);Ke(o,fr,s),Ke(o,dr,s);let r=s/-2;Ke(o,"marginLeft",r),Ke(o,"marginTop",r);let a=n.width(e,t,s);return a&&Ke(o,"borderWidth",a),o}function d0(e,t){
let n=e.series[t].points;return n._fill||n._stroke}function p0(e,t){let n=e.series[t].points;return n._stroke||n._fill}function m0(e,t){return e.series[t].points.size}var ui=[0,0];function h0(e,t,n){return ui[0]=
t,ui[1]=n,ui}function ml(e,t,n,o=!0){return s=>{s.button==0&&(!o||s.target==t)&&n(s)}}function fi(e,t,n,o=!0){return s=>{(!o||s.target==t)&&n(s)}}var $0={show:!0,x:!0,y:!0,lock:!1,move:h0,points:{one:!1,
show:f0,size:m0,width:0,stroke:p0,fill:d0},bind:{mousedown:ml,mouseup:ml,click:ml,dblclick:ml,mousemove:fi,mouseleave:fi,mouseenter:fi},drag:{setScale:!0,x:!0,y:!1,dist:0,uni:null,click:(e,t)=>{t.stopPropagation(),
t.stopImmediatePropagation()},_x:!1,_y:!1},focus:{dist:(e,t,n,o,s)=>o-s,prox:-1,bias:0},hover:{skip:[void 0],prox:null,bias:0},left:-10,top:-10,idx:null,dataIdx:null,idxs:null,event:null},up={show:!0,
stroke:"rgba(0,0,0,0.07)",width:2},Ei=mt({},up,{filter:Kd}),fp=mt({},Ei,{size:10}),dp=mt({},up,{show:!1}),Ni='12px system-ui, -apple-system, "Segoe UI", Roboto, "Helvetica Neue", Arial, "Noto Sans", s\
ans-serif, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symbol", "Noto Color Emoji"',pp="bold "+Ni,mp=1.5,Ed={show:!0,scale:"x",stroke:vi,space:50,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:pp,
side:2,grid:Ei,ticks:fp,border:dp,font:Ni,lineGap:mp,rotate:0},g0="Value",b0="Time",Nd={show:!0,scale:"x",auto:!1,sorted:1,min:Ie,max:-Ie,idxs:[]};function _0(e,t,n,o,s){return t.map(r=>r==null?"":Oi(
r))}function w0(e,t,n,o,s,r,a){let i=[],c=go.get(s)||0;n=a?n:We(yl(n,s),c);for(let u=n;u<=o;u=We(u+s,c))i.push(Object.is(u,-0)?0:u);return i}function gi(e,t,n,o,s,r,a){let i=[],c=e.scales[e.axes[t].scale].
log,u=c==10?Qn:Jd,m=tn(u(n));s=xs(c,m),c==10&&(s=Wo[wn(s,Wo)]);let h=n,d=s*c;c==10&&(d=Wo[wn(d,Wo)]);do i.push(h),h=h+s,c==10&&!go.has(h)&&(h=We(h,go.get(s))),h>=d&&(s=h,d=s*c,c==10&&(d=Wo[wn(d,Wo)]));while(h<=
o);return i}function y0(e,t,n,o,s,r,a){let c=e.scales[e.axes[t].scale].asinh,u=o>c?gi(e,t,Wt(c,n),o,s):[c],m=o>=0&&n<=0?[0]:[];return(n<-c?gi(e,t,Wt(c,-o),-n,s):[c]).reverse().map(d=>-d).concat(m,u)}var hp=/./,
v0=/[12357]/,k0=/[125]/,Ad=/1/,bi=(e,t,n,o)=>e.map((s,r)=>t==4&&s==0||r%o==0&&n.test(s.toExponential()[s<0?1:0])?s:null);function x0(e,t,n,o,s){let r=e.axes[n],a=r.scale,i=e.scales[a],c=e.valToPos,u=r.
_space,m=c(10,a),h=c(9,a)-m>=u?hp:c(7,a)-m>=u?v0:c(5,a)-m>=u?k0:Ad;if(h==Ad){let d=bt(c(1,a)-m);if(d<u)return bi(t.slice().reverse(),i.distr,h,dn(u/d)).reverse()}return bi(t,i.distr,h,1)}function S0(e,t,n,o,s){
let r=e.axes[n],a=r.scale,i=r._space,c=e.valToPos,u=bt(c(1,a)-c(2,a));return u<i?bi(t.slice().reverse(),3,hp,dn(i/u)).reverse():t}function T0(e,t,n,o){return o==null?ki:t==null?"":Oi(t)}var Rd={show:!0,
scale:"y",stroke:vi,space:30,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:pp,side:3,grid:Ei,ticks:fp,border:dp,font:Ni,lineGap:mp,rotate:0};function O0(e,t){let n=3+(e||1)*2;return We(n*t,
3)}function M0(e,t){let{scale:n,idxs:o}=e.series[0],s=e._data[0],r=e.valToPos(s[o[0]],n,!0),a=e.valToPos(s[o[1]],n,!0),i=bt(a-r),c=e.series[t],u=i/(c.points.space*Re);return o[1]-o[0]<=u}var Ld={scale:null,
auto:!0,sorted:0,min:Ie,max:-Ie},$p=(e,t,n,o,s)=>s,Fd={show:!0,auto:!0,sorted:0,gaps:$p,alpha:1,facets:[mt({},Ld,{scale:"x"}),mt({},Ld,{scale:"y"})]},qd={scale:"y",auto:!0,sorted:0,show:!0,spanGaps:!1,
gaps:$p,alpha:1,points:{show:M0,filter:null},values:null,min:Ie,max:-Ie,idxs:[],path:null,clip:null};function C0(e,t,n,o,s){return n/10}var gp={time:!0,auto:!0,distr:1,log:10,asinh:1,min:null,max:null,
dir:1,ori:0},P0=mt({},gp,{time:!1,ori:1}),Dd={};function bp(e,t){let n=Dd[e];return n||(n={key:e,plots:[],sub(o){n.plots.push(o)},unsub(o){n.plots=n.plots.filter(s=>s!=o)},pub(o,s,r,a,i,c,u){for(let m=0;m<
n.plots.length;m++)n.plots[m]!=s&&n.plots[m].pub(o,s,r,a,i,c,u)}},e!=null&&(Dd[e]=n)),n}var Os=1,_i=2;function zo(e,t,n){let o=e.mode,s=e.series[t],r=o==2?e._data[t]:e._data,a=e.scales,i=e.bbox,c=r[0],
u=o==2?r[1]:r[t],m=o==2?a[s.facets[0].scale]:a[e.series[0].scale],h=o==2?a[s.facets[1].scale]:a[s.scale],d=i.left,b=i.top,w=i.width,y=i.height,k=e.valToPosH,O=e.valToPosV;return m.ori==0?n(s,c,u,m,h,k,
O,d,b,w,y,xl,Cs,Tl,wp,vp):n(s,c,u,m,h,O,k,b,d,y,w,Sl,Ps,Li,yp,kp)}function Ai(e,t){let n=0,o=0,s=Ne(e.bands,Mi);for(let r=0;r<s.length;r++){let a=s[r];a.series[0]==t?n=a.dir:a.series[1]==t&&(a.dir==1?
o|=1:o|=2)}return[n,o==1?-1:o==2?1:o==3?2:0]}function E0(e,t,n,o,s){let r=e.mode,a=e.series[t],i=r==2?a.facets[1].scale:a.scale,c=e.scales[i];return s==-1?c.min:s==1?c.max:c.distr==3?c.dir==1?c.min:c.
max:0}function Kn(e,t,n,o,s,r){return zo(e,t,(a,i,c,u,m,h,d,b,w,y,k)=>{let O=a.pxRound,x=u.dir*(u.ori==0?1:-1),N=u.ori==0?Cs:Ps,T,z;x==1?(T=n,z=o):(T=o,z=n);let F=O(h(i[T],u,y,b)),re=O(d(c[T],m,k,w)),
Z=O(h(i[z],u,y,b)),pe=O(d(r==1?m.max:m.min,m,k,w)),K=new Path2D(s);return N(K,Z,pe),N(K,F,pe),N(K,F,re),K})}function kl(e,t,n,o,s,r){let a=null;if(e.length>0){a=new Path2D;let i=t==0?Tl:Li,c=n;for(let h=0;h<
e.length;h++){let d=e[h];if(d[1]>d[0]){let b=d[0]-c;b>0&&i(a,c,o,b,o+r),c=d[1]}}let u=n+s-c,m=10;u>0&&i(a,c,o-m/2,u,o+r+m)}return a}function N0(e,t,n){let o=e[e.length-1];o&&o[0]==t?o[1]=n:e.push([t,n])}
function Ri(e,t,n,o,s,r,a){let i=[],c=e.length;for(let u=s==1?n:o;u>=n&&u<=o;u+=s)if(t[u]===null){let h=u,d=u;if(s==1)for(;++u<=o&&t[u]===null;)d=u;else for(;--u>=n&&t[u]===null;)d=u;let b=r(e[h]),w=d==
h?b:r(e[d]),y=h-s;b=a<=0&&y>=0&&y<c?r(e[y]):b;let O=d+s;w=a>=0&&O>=0&&O<c?r(e[O]):w,w>=b&&i.push([b,w])}return i}function Id(e){return e==0?Qd:e==1?gt:t=>Io(t,e)}function _p(e){let t=e==0?xl:Sl,n=e==0?
(s,r,a,i,c,u)=>{s.arcTo(r,a,i,c,u)}:(s,r,a,i,c,u)=>{s.arcTo(a,r,c,i,u)},o=e==0?(s,r,a,i,c)=>{s.rect(r,a,i,c)}:(s,r,a,i,c)=>{s.rect(a,r,c,i)};return(s,r,a,i,c,u=0,m=0)=>{u==0&&m==0?o(s,r,a,i,c):(u=yn(u,
i/2,c/2),m=yn(m,i/2,c/2),t(s,r+u,a),n(s,r+i,a,r+i,a+c,u),n(s,r+i,a+c,r,a+c,m),n(s,r,a+c,r,a,m),n(s,r,a,r+i,a,u),s.closePath())}}var xl=(e,t,n)=>{e.moveTo(t,n)},Sl=(e,t,n)=>{e.moveTo(n,t)},Cs=(e,t,n)=>{
e.lineTo(t,n)},Ps=(e,t,n)=>{e.lineTo(n,t)},Tl=_p(0),Li=_p(1),wp=(e,t,n,o,s,r)=>{e.arc(t,n,o,s,r)},yp=(e,t,n,o,s,r)=>{e.arc(n,t,o,s,r)},vp=(e,t,n,o,s,r,a)=>{e.bezierCurveTo(t,n,o,s,r,a)},kp=(e,t,n,o,s,r,a)=>{
e.bezierCurveTo(n,t,s,o,a,r)};function xp(e){return(t,n,o,s,r)=>zo(t,n,(a,i,c,u,m,h,d,b,w,y,k)=>{let{pxRound:O,points:x}=a,N,T;u.ori==0?(N=xl,T=wp):(N=Sl,T=yp);let z=We(x.width*Re,3),F=(x.size-x.width)/
2*Re,re=We(F*2,3),Z=new Path2D,pe=new Path2D,{left:K,top:R,width:me,height:U}=t.bbox;Tl(pe,K-re,R-re,me+re*2,U+re*2);let ne=Y=>{if(c[Y]!=null){let xe=O(h(i[Y],u,y,b)),Q=O(d(c[Y],m,k,w));N(Z,xe+F,Q),T(
Z,xe,Q,F,0,hl*2)}};if(r)r.forEach(ne);else for(let Y=o;Y<=s;Y++)ne(Y);return{stroke:z>0?Z:null,fill:Z,clip:pe,flags:Os|_i}})}function Sp(e){return(t,n,o,s,r,a)=>{o!=s&&(r!=o&&a!=o&&e(t,n,o),r!=s&&a!=s&&
e(t,n,s),e(t,n,a))}}var A0=Sp(Cs),R0=Sp(Ps);function Tp(e){let t=Ne(e?.alignGaps,0);return(n,o,s,r)=>zo(n,o,(a,i,c,u,m,h,d,b,w,y,k)=>{[s,r]=_l(c,s,r);let O=a.pxRound,x=U=>O(h(U,u,y,b)),N=U=>O(d(U,m,k,
w)),T,z;u.ori==0?(T=Cs,z=A0):(T=Ps,z=R0);let F=u.dir*(u.ori==0?1:-1),re={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:Os},Z=re.stroke,pe=!1;if(r-s>=y*4){let U=V=>n.posToVal(V,u.key,
!0),ne=null,Y=null,xe,Q,Bt,Ye=x(i[F==1?s:r]),Me=x(i[s]),qe=x(i[r]),ge=U(F==1?Me+1:qe-1);for(let V=F==1?s:r;V>=s&&V<=r;V+=F){let ht=i[V],Ze=(F==1?ht<ge:ht>ge)?Ye:x(ht),Le=c[V];Ze==Ye?Le!=null?(Q=Le,ne==
null?(T(Z,Ze,N(Q)),xe=ne=Y=Q):Q<ne?ne=Q:Q>Y&&(Y=Q)):Le===null&&(pe=!0):(ne!=null&&z(Z,Ye,N(ne),N(Y),N(xe),N(Q)),Le!=null?(Q=Le,T(Z,Ze,N(Q)),ne=Y=xe=Q):(ne=Y=null,Le===null&&(pe=!0)),Ye=Ze,ge=U(Ye+F))}
ne!=null&&ne!=Y&&Bt!=Ye&&z(Z,Ye,N(ne),N(Y),N(xe),N(Q))}else for(let U=F==1?s:r;U>=s&&U<=r;U+=F){let ne=c[U];ne===null?pe=!0:ne!=null&&T(Z,x(i[U]),N(ne))}let[R,me]=Ai(n,o);if(a.fill!=null||R!=0){let U=re.
fill=new Path2D(Z),ne=a.fillTo(n,o,a.min,a.max,R),Y=N(ne),xe=x(i[s]),Q=x(i[r]);F==-1&&([Q,xe]=[xe,Q]),T(U,Q,Y),T(U,xe,Y)}if(!a.spanGaps){let U=[];pe&&U.push(...Ri(i,c,s,r,F,x,t)),re.gaps=U=a.gaps(n,o,
s,r,U),re.clip=kl(U,u.ori,b,w,y,k)}return me!=0&&(re.band=me==2?[Kn(n,o,s,r,Z,-1),Kn(n,o,s,r,Z,1)]:Kn(n,o,s,r,Z,me)),re})}function L0(e){let t=Ne(e.align,1),n=Ne(e.ascDesc,!1),o=Ne(e.alignGaps,0),s=Ne(
e.extend,!1);return(r,a,i,c)=>zo(r,a,(u,m,h,d,b,w,y,k,O,x,N)=>{[i,c]=_l(h,i,c);let T=u.pxRound,{left:z,width:F}=r.bbox,re=Me=>T(w(Me,d,x,k)),Z=Me=>T(y(Me,b,N,O)),pe=d.ori==0?Cs:Ps,K={stroke:new Path2D,
fill:null,clip:null,band:null,gaps:null,flags:Os},R=K.stroke,me=d.dir*(d.ori==0?1:-1),U=Z(h[me==1?i:c]),ne=re(m[me==1?i:c]),Y=ne,xe=ne;s&&t==-1&&(xe=z,pe(R,xe,U)),pe(R,ne,U);for(let Me=me==1?i:c;Me>=i&&
Me<=c;Me+=me){let qe=h[Me];if(qe==null)continue;let ge=re(m[Me]),V=Z(qe);t==1?pe(R,ge,U):pe(R,Y,V),pe(R,ge,V),U=V,Y=ge}let Q=Y;s&&t==1&&(Q=z+F,pe(R,Q,U));let[Bt,Ye]=Ai(r,a);if(u.fill!=null||Bt!=0){let Me=K.
fill=new Path2D(R),qe=u.fillTo(r,a,u.min,u.max,Bt),ge=Z(qe);pe(Me,Q,ge),pe(Me,xe,ge)}if(!u.spanGaps){let Me=[];Me.push(...Ri(m,h,i,c,me,re,o));let qe=u.width*Re/2,ge=n||t==1?qe:-qe,V=n||t==-1?-qe:qe;Me.
forEach(ht=>{ht[0]+=ge,ht[1]+=V}),K.gaps=Me=u.gaps(r,a,i,c,Me),K.clip=kl(Me,d.ori,k,O,x,N)}return Ye!=0&&(K.band=Ye==2?[Kn(r,a,i,c,R,-1),Kn(r,a,i,c,R,1)]:Kn(r,a,i,c,R,Ye)),K})}function Wd(e,t,n,o,s,r,a=Ie){
if(e.length>1){let i=null;for(let c=0,u=1/0;c<e.length;c++)if(t[c]!==void 0){if(i!=null){let m=bt(e[c]-e[i]);m<u&&(u=m,a=bt(n(e[c],o,s,r)-n(e[i],o,s,r)))}i=c}}return a}function F0(e){e=e||hr;let t=Ne(
e.size,[.6,Ie,1]),n=e.align||0,o=e.gap||0,s=e.radius;s=s==null?[0,0]:typeof s=="number"?[s,0]:s;let r=ke(s),a=1-t[0],i=Ne(t[1],Ie),c=Ne(t[2],1),u=Ne(e.disp,hr),m=Ne(e.each,b=>{}),{fill:h,stroke:d}=u;return(b,w,y,k)=>zo(
b,w,(O,x,N,T,z,F,re,Z,pe,K,R)=>{let me=O.pxRound,U=n,ne=o*Re,Y=i*Re,xe=c*Re,Q,Bt;T.ori==0?[Q,Bt]=r(b,w):[Bt,Q]=r(b,w);let Ye=T.dir*(T.ori==0?1:-1),Me=T.ori==0?Tl:Li,qe=T.ori==0?m:(H,Be,$t,Qo,wo,kn,yo)=>{
m(H,Be,$t,wo,Qo,yo,kn)},ge=Ne(b.bands,Mi).find(H=>H.series[0]==w),V=ge!=null?ge.dir:0,ht=O.fillTo(b,w,O.min,O.max,V),Lt=me(re(ht,z,R,pe)),Ze,Le,pn,Vt=K,st=me(O.width*Re),vn=!1,Fn=null,on=null,eo=null,
Vo=null;h!=null&&(st==0||d!=null)&&(vn=!0,Fn=h.values(b,w,y,k),on=new Map,new Set(Fn).forEach(H=>{H!=null&&on.set(H,new Path2D)}),st>0&&(eo=d.values(b,w,y,k),Vo=new Map,new Set(eo).forEach(H=>{H!=null&&
Vo.set(H,new Path2D)})));let{x0:Jo,size:qs}=u;if(Jo!=null&&qs!=null){U=1,x=Jo.values(b,w,y,k),Jo.unit==2&&(x=x.map($t=>b.posToVal(Z+$t*K,T.key,!0)));let H=qs.values(b,w,y,k);qs.unit==2?Le=H[0]*K:Le=F(
H[0],T,K,Z)-F(0,T,K,Z),Vt=Wd(x,N,F,T,K,Z,Vt),pn=Vt-Le+ne}else Vt=Wd(x,N,F,T,K,Z,Vt),pn=Vt*a+ne,Le=Vt-pn;pn<1&&(pn=0),st>=Le/2&&(st=0),pn<5&&(me=Qd);let gr=pn>0,bo=Vt-pn-(gr?st:0);Le=me($i(bo,xe,Y)),Ze=
(U==0?Le/2:U==Ye?0:Le)-U*Ye*((U==0?ne/2:0)+(gr?st/2:0));let Ft={stroke:null,fill:null,clip:null,band:null,gaps:null,flags:0},Go=vn?null:new Path2D,qn=null;if(ge!=null)qn=b.data[ge.series[1]];else{let{
y0:H,y1:Be}=u;H!=null&&Be!=null&&(N=Be.values(b,w,y,k),qn=H.values(b,w,y,k))}let _o=Q*Le,fe=Bt*Le;for(let H=Ye==1?y:k;H>=y&&H<=k;H+=Ye){let Be=N[H];if(Be==null)continue;if(qn!=null){let Ht=qn[H]??0;if(Be-
Ht==0)continue;Lt=re(Ht,z,R,pe)}let $t=T.distr!=2||u!=null?x[H]:H,Qo=F($t,T,K,Z),wo=re(Ne(Be,ht),z,R,pe),kn=me(Qo-Ze),yo=me(Wt(wo,Lt)),Jt=me(yn(wo,Lt)),sn=yo-Jt;if(Be!=null){let Ht=Be<0?fe:_o,mn=Be<0?
_o:fe;vn?(st>0&&eo[H]!=null&&Me(Vo.get(eo[H]),kn,Jt+tn(st/2),Le,Wt(0,sn-st),Ht,mn),Fn[H]!=null&&Me(on.get(Fn[H]),kn,Jt+tn(st/2),Le,Wt(0,sn-st),Ht,mn)):Me(Go,kn,Jt+tn(st/2),Le,Wt(0,sn-st),Ht,mn),qe(b,w,
H,kn-st/2,Jt,Le+st,sn)}}return st>0?Ft.stroke=vn?Vo:Go:vn||(Ft._fill=O.width==0?O._fill:O._stroke??O._fill,Ft.width=0),Ft.fill=vn?on:Go,Ft})}function q0(e,t){let n=Ne(t?.alignGaps,0);return(o,s,r,a)=>zo(
o,s,(i,c,u,m,h,d,b,w,y,k,O)=>{[r,a]=_l(u,r,a);let x=i.pxRound,N=Q=>x(d(Q,m,k,w)),T=Q=>x(b(Q,h,O,y)),z,F,re;m.ori==0?(z=xl,re=Cs,F=vp):(z=Sl,re=Ps,F=kp);let Z=m.dir*(m.ori==0?1:-1),pe=N(c[Z==1?r:a]),K=pe,
R=[],me=[];for(let Q=Z==1?r:a;Q>=r&&Q<=a;Q+=Z)if(u[Q]!=null){let Ye=c[Q],Me=N(Ye);R.push(K=Me),me.push(T(u[Q]))}let U={stroke:e(R,me,z,re,F,x),fill:null,clip:null,band:null,gaps:null,flags:Os},ne=U.stroke,
[Y,xe]=Ai(o,s);if(i.fill!=null||Y!=0){let Q=U.fill=new Path2D(ne),Bt=i.fillTo(o,s,i.min,i.max,Y),Ye=T(Bt);re(Q,K,Ye),re(Q,pe,Ye)}if(!i.spanGaps){let Q=[];Q.push(...Ri(c,u,r,a,Z,N,n)),U.gaps=Q=i.gaps(o,
s,r,a,Q),U.clip=kl(Q,m.ori,w,y,k,O)}return xe!=0&&(U.band=xe==2?[Kn(o,s,r,a,ne,-1),Kn(o,s,r,a,ne,1)]:Kn(o,s,r,a,ne,xe)),U})}function D0(e){return q0(I0,e)}function I0(e,t,n,o,s,r){let a=e.length;if(a<
2)return null;let i=new Path2D;if(n(i,e[0],t[0]),a==2)o(i,e[1],t[1]);else{let c=Array(a),u=Array(a-1),m=Array(a-1),h=Array(a-1);for(let d=0;d<a-1;d++)m[d]=t[d+1]-t[d],h[d]=e[d+1]-e[d],u[d]=m[d]/h[d];c[0]=
u[0];for(let d=1;d<a-1;d++)u[d]===0||u[d-1]===0||u[d-1]>0!=u[d]>0?c[d]=0:(c[d]=3*(h[d-1]+h[d])/((2*h[d]+h[d-1])/u[d-1]+(h[d]+2*h[d-1])/u[d]),isFinite(c[d])||(c[d]=0));c[a-1]=u[a-2];for(let d=0;d<a-1;d++)
s(i,e[d]+h[d]/3,t[d]+c[d]*h[d]/3,e[d+1]-h[d]/3,t[d+1]-c[d+1]*h[d]/3,e[d+1],t[d+1])}return i}var wi=new Set;function Bd(){for(let e of wi)e.syncRect(!0)}Ms&&(Ho(_b,ks,Bd),Ho(wb,ks,Bd,!0),Ho($l,ks,()=>{
Ot.pxRatio=Re}));var W0=Tp(),B0=xp();function Hd(e,t,n,o){return(o?[e[0],e[1]].concat(e.slice(2)):[e[0]].concat(e.slice(1))).map((r,a)=>yi(r,a,t,n))}function H0(e,t){return e.map((n,o)=>o==0?{}:mt({},
t,n))}function yi(e,t,n,o){return mt({},t==0?n:o,e)}function Op(e,t,n){return t==null?Ss:[t,n]}var j0=Op;function z0(e,t,n){return t==null?Ss:gl(t,n,Ti,!0)}function Mp(e,t,n,o){return t==null?Ss:wl(t,
n,e.scales[o].log,!1)}var U0=Mp;function Cp(e,t,n,o){return t==null?Ss:Si(t,n,e.scales[o].log,!1)}var V0=Cp;function J0(e,t,n,o,s){let r=Wt(wd(e),wd(t)),a=t-e,i=wn(s/o*a,n);do{let c=n[i],u=o*c/a;if(u>=
s&&r+(c<5?go.get(c):0)<=17)return[c,u]}while(++i<n.length);return[0,0]}function jd(e){let t,n;return e=e.replace(/(\d+)px/,(o,s)=>(t=gt((n=+s)*Re))+"px"),[e,t,n]}function G0(e){e.show&&[e.font,e.labelFont].
forEach(t=>{let n=We(t[2]*Re,1);t[0]=t[0].replace(/[0-9.]+px/,n+"px"),t[1]=n})}function Ot(e,t,n){let o={mode:Ne(e.mode,1)},s=o.mode;function r(f,p,$,g){let _=p.valToPct(f);return g+$*(p.dir==-1?1-_:_)}
function a(f,p,$,g){let _=p.valToPct(f);return g+$*(p.dir==-1?_:1-_)}function i(f,p,$,g){return p.ori==0?r(f,p,$,g):a(f,p,$,g)}o.valToPosH=r,o.valToPosV=a;let c=!1;o.status=0;let u=o.root=fn(tb);if(e.
id!=null&&(u.id=e.id),en(u,e.class),e.title){let f=fn(sb,u);f.textContent=e.title}let m=_n("canvas"),h=o.ctx=m.getContext("2d"),d=fn(rb,u);Ho("click",d,f=>{f.target===w&&(Ue!=ls||Xe!=as)&&Ct.click(o,f)},
!0);let b=o.under=fn(lb,d);d.appendChild(m);let w=o.over=fn(ab,d);e=Ts(e);let y=+Ne(e.pxAlign,1),k=Id(y);(e.plugins||[]).forEach(f=>{f.opts&&(e=f.opts(o,e)||e)});let O=e.ms||.001,x=o.series=s==1?Hd(e.
series||[],Nd,qd,!1):H0(e.series||[null],Fd),N=o.axes=Hd(e.axes||[],Ed,Rd,!0),T=o.scales={},z=o.bands=e.bands||[];z.forEach(f=>{f.fill=ke(f.fill||null),f.dir=Ne(f.dir,-1)});let F=s==2?x[1].facets[0].scale:
x[0].scale,re={axes:wh,series:hh},Z=(e.drawOrder||["axes","series"]).map(f=>re[f]);function pe(f){let p=f.distr==3?$=>Qn($>0?$:f.clamp(o,$,f.min,f.max,f.key)):f.distr==4?$=>ii($,f.asinh):f.distr==100?
$=>f.fwd($):$=>$;return $=>{let g=p($),{_min:_,_max:v}=f,S=v-_;return(g-_)/S}}function K(f){let p=T[f];if(p==null){let $=(e.scales||hr)[f]||hr;if($.from!=null){K($.from);let g=mt({},T[$.from],$,{key:f});
g.valToPct=pe(g),T[f]=g}else{p=T[f]=mt({},f==F?gp:P0,$),p.key=f;let g=p.time,_=p.range,v=$o(_);if((f!=F||s==2&&!g)&&(v&&(_[0]==null||_[1]==null)&&(_={min:_[0]==null?gd:{mode:1,hard:_[0],soft:_[0]},max:_[1]==
null?gd:{mode:1,hard:_[1],soft:_[1]}},v=!1),!v&&vl(_))){let S=_;_=(P,A,D)=>A==null?Ss:gl(A,D,S)}p.range=ke(_||(g?j0:f==F?p.distr==3?U0:p.distr==4?V0:Op:p.distr==3?Mp:p.distr==4?Cp:z0)),p.auto=ke(v?!1:
p.auto),p.clamp=ke(p.clamp||C0),p._min=p._max=null,p.valToPct=pe(p)}}}K("x"),K("y"),s==1&&x.forEach(f=>{K(f.scale)}),N.forEach(f=>{K(f.scale)});for(let f in e.scales)K(f);let R=T[F],me=R.distr,U,ne;R.
ori==0?(en(u,nb),U=r,ne=a):(en(u,ob),U=a,ne=r);let Y={};for(let f in T){let p=T[f];(p.min!=null||p.max!=null)&&(Y[f]={min:p.min,max:p.max},p.min=p.max=null)}let xe=e.tzDate||(f=>new Date(gt(f/O))),Q=e.
fmtDate||Ci,Bt=O==1?n0(xe):r0(xe),Ye=Md(xe,Od(O==1?t0:s0,Q)),Me=Pd(xe,Cd(a0,Q)),qe=[],ge=o.legend=mt({},u0,e.legend),V=o.cursor=mt({},$0,{drag:{y:s==2}},e.cursor),ht=ge.show,Lt=V.show,Ze=ge.markers;ge.
idxs=qe,Ze.width=ke(Ze.width),Ze.dash=ke(Ze.dash),Ze.stroke=ke(Ze.stroke),Ze.fill=ke(Ze.fill);let Le,pn,Vt,st=[],vn=[],Fn,on=!1,eo={};if(ge.live){let f=x[1]?x[1].values:null;on=f!=null,Fn=on?f(o,1,0):
{_:0};for(let p in Fn)eo[p]=ki}if(ht)if(Le=_n("table",pb,u),Vt=_n("tbody",null,Le),ge.mount(o,Le),on){pn=_n("thead",null,Le,Vt);let f=_n("tr",null,pn);_n("th",null,f);for(var Vo in Fn)_n("th",sd,f).textContent=
Vo}else en(Le,hb),ge.live&&en(Le,mb);let Jo={show:!0},qs={show:!1};function gr(f,p){if(p==0&&(on||!ge.live||s==2))return Ss;let $=[],g=_n("tr",$b,Vt,Vt.childNodes[p]);en(g,f.class),f.show||en(g,Bo);let _=_n(
"th",null,g);if(Ze.show){let P=fn(gb,_);if(p>0){let A=Ze.width(o,p);A&&(P.style.border=A+"px "+Ze.dash(o,p)+" "+Ze.stroke(o,p)),P.style.background=Ze.fill(o,p)}}let v=fn(sd,_);f.label instanceof HTMLElement?
v.appendChild(f.label):v.textContent=f.label,p>0&&(Ze.show||(v.style.color=f.width>0?Ze.stroke(o,p):Ze.fill(o,p)),Ft("click",_,P=>{if(V._lock)return;ko(P);let A=x.indexOf(f);if((P.ctrlKey||P.metaKey)!=
ge.isolate){let D=x.some((I,j)=>j>0&&j!=A&&I.show);x.forEach((I,j)=>{j>0&&Sn(j,D?j==A?Jo:qs:Jo,!0,pt.setSeries)})}else Sn(A,{show:!f.show},!0,pt.setSeries)},!1),Yo&&Ft(id,_,P=>{V._lock||(ko(P),Sn(x.indexOf(
f),cs,!0,pt.setSeries))},!1));for(var S in Fn){let P=_n("td",bb,g);P.textContent="--",$.push(P)}return[g,$]}let bo=new Map;function Ft(f,p,$,g=!0){let _=bo.get(p)||{},v=V.bind[f](o,p,$,g);v&&(Ho(f,p,_[f]=
v),bo.set(p,_))}function Go(f,p,$){let g=bo.get(p)||{};for(let _ in g)(f==null||_==f)&&(hi(_,p,g[_]),delete g[_]);f==null&&bo.delete(p)}let qn=0,_o=0,fe=0,H=0,Be=0,$t=0,Qo=Be,wo=$t,kn=fe,yo=H,Jt=0,sn=0,
Ht=0,mn=0;o.bbox={};let Fl=!1,br=!1,Ko=!1,vo=!1,_r=!1,rn=!1;function ql(f,p,$){($||f!=o.width||p!=o.height)&&Yi(f,p),ns(!1),Ko=!0,br=!0,os()}function Yi(f,p){o.width=qn=fe=f,o.height=_o=H=p,Be=$t=0,ih(),
ch();let $=o.bbox;Jt=$.left=Io(Be*Re,.5),sn=$.top=Io($t*Re,.5),Ht=$.width=Io(fe*Re,.5),mn=$.height=Io(H*Re,.5)}let rh=3;function lh(){let f=!1,p=0;for(;!f;){p++;let $=bh(p),g=_h(p);f=p==rh||$&&g,f||(Yi(
o.width,o.height),br=!0)}}function ah({width:f,height:p}){ql(f,p)}o.setSize=ah;function ih(){let f=!1,p=!1,$=!1,g=!1;N.forEach((_,v)=>{if(_.show&&_._show){let{side:S,_size:P}=_,A=S%2,D=_.label!=null?_.
labelSize:0,I=P+D;I>0&&(A?(fe-=I,S==3?(Be+=I,g=!0):$=!0):(H-=I,S==0?($t+=I,f=!0):p=!0))}}),xo[0]=f,xo[1]=$,xo[2]=p,xo[3]=g,fe-=to[1]+to[3],Be+=to[3],H-=to[2]+to[0],$t+=to[0]}function ch(){let f=Be+fe,
p=$t+H,$=Be,g=$t;function _(v,S){switch(v){case 1:return f+=S,f-S;case 2:return p+=S,p-S;case 3:return $-=S,$+S;case 0:return g-=S,g+S}}N.forEach((v,S)=>{if(v.show&&v._show){let P=v.side;v._pos=_(P,v.
_size),v.label!=null&&(v._lpos=_(P,v.labelSize))}})}if(V.dataIdx==null){let f=V.hover,p=f.skip=new Set(f.skip??[]);p.add(void 0);let $=f.prox=ke(f.prox),g=f.bias??=0;V.dataIdx=(_,v,S,P)=>{if(v==0)return S;
let A=S,D=$(_,v,S,P)??Ie,I=D>=0&&D<Ie,j=R.ori==0?fe:H,oe=V.left,Ae=t[0],Ce=t[v];if(p.has(Ce[S])){A=null;let _e=null,X=null,J;if(g==0||g==-1)for(J=S;_e==null&&J-- >0;)p.has(Ce[J])||(_e=J);if(g==0||g==1)
for(J=S;X==null&&J++<Ce.length;)p.has(Ce[J])||(X=J);if(_e!=null||X!=null)if(I){let Je=_e==null?-1/0:U(Ae[_e],R,j,0),ct=X==null?1/0:U(Ae[X],R,j,0),xt=oe-Je,De=ct-oe;xt<=De?xt<=D&&(A=_e):De<=D&&(A=X)}else
A=X==null?_e:_e==null?X:S-_e<=X-S?_e:X}else I&&bt(oe-U(Ae[S],R,j,0))>D&&(A=null);return A}}let ko=f=>{V.event=f};V.idxs=qe,V._lock=!1;let Pt=V.points;Pt.show=ke(Pt.show),Pt.size=ke(Pt.size),Pt.stroke=
ke(Pt.stroke),Pt.width=ke(Pt.width),Pt.fill=ke(Pt.fill);let xn=o.focus=mt({},e.focus||{alpha:.3},V.focus),Yo=xn.prox>=0,Zo=Yo&&Pt.one,ln=[],Xo=[],es=[];function Zi(f,p){let $=Pt.show(o,p);if($ instanceof
HTMLElement)return en($,db),en($,f.class),Rn($,-10,-10,fe,H),w.insertBefore($,ln[p]),$}function Xi(f,p){if(s==1||p>0){let $=s==1&&T[f.scale].time,g=f.value;f.value=$?kd(g)?Pd(xe,Cd(g,Q)):g||Me:g||T0,f.
label=f.label||($?b0:g0)}if(Zo||p>0){f.width=f.width==null?1:f.width,f.paths=f.paths||W0||Pb,f.fillTo=ke(f.fillTo||E0),f.pxAlign=+Ne(f.pxAlign,y),f.pxRound=Id(f.pxAlign),f.stroke=ke(f.stroke||null),f.
fill=ke(f.fill||null),f._stroke=f._fill=f._paths=f._focus=null;let $=O0(Wt(1,f.width),1),g=f.points=mt({},{size:$,width:Wt(1,$*.2),stroke:f.stroke,space:$*2,paths:B0,_stroke:null,_fill:null},f.points);
g.show=ke(g.show),g.filter=ke(g.filter),g.fill=ke(g.fill),g.stroke=ke(g.stroke),g.paths=ke(g.paths),g.pxAlign=f.pxAlign}if(ht){let $=gr(f,p);st.splice(p,0,$[0]),vn.splice(p,0,$[1]),ge.values.push(null)}
if(Lt){qe.splice(p,0,null);let $=null;Zo?p==0&&($=Zi(f,p)):p>0&&($=Zi(f,p)),ln.splice(p,0,$),Xo.splice(p,0,0),es.splice(p,0,0)}kt("addSeries",p)}function uh(f,p){p=p??x.length,f=s==1?yi(f,p,Nd,qd):yi(
f,p,{},Fd),x.splice(p,0,f),Xi(x[p],p)}o.addSeries=uh;function fh(f){if(x.splice(f,1),ht){ge.values.splice(f,1),vn.splice(f,1);let p=st.splice(f,1)[0];Go(null,p.firstChild),p.remove()}Lt&&(qe.splice(f,
1),ln.splice(f,1)[0].remove(),Xo.splice(f,1),es.splice(f,1)),kt("delSeries",f)}o.delSeries=fh;let xo=[!1,!1,!1,!1];function dh(f,p){if(f._show=f.show,f.show){let $=f.side%2,g=T[f.scale];g==null&&(f.scale=
$?x[1].scale:F,g=T[f.scale]);let _=g.time;f.size=ke(f.size),f.space=ke(f.space),f.rotate=ke(f.rotate),$o(f.incrs)&&f.incrs.forEach(S=>{!go.has(S)&&go.set(S,Zd(S))}),f.incrs=ke(f.incrs||(g.distr==2?Zb:
_?O==1?e0:o0:Wo)),f.splits=ke(f.splits||(_&&g.distr==1?Bt:g.distr==3?gi:g.distr==4?y0:w0)),f.stroke=ke(f.stroke),f.grid.stroke=ke(f.grid.stroke),f.ticks.stroke=ke(f.ticks.stroke),f.border.stroke=ke(f.
border.stroke);let v=f.values;f.values=$o(v)&&!$o(v[0])?ke(v):_?$o(v)?Md(xe,Od(v,Q)):kd(v)?l0(xe,v):v||Ye:v||_0,f.filter=ke(f.filter||(g.distr>=3&&g.log==10?x0:g.distr==3&&g.log==2?S0:Kd)),f.font=jd(f.
font),f.labelFont=jd(f.labelFont),f._size=f.size(o,null,p,0),f._space=f._rotate=f._incrs=f._found=f._splits=f._values=null,f._size>0&&(xo[p]=!0,f._el=fn(ib,d))}}function Ds(f,p,$,g){let[_,v,S,P]=$,A=p%
2,D=0;return A==0&&(P||v)&&(D=p==0&&!_||p==2&&!S?gt(Ed.size/3):0),A==1&&(_||S)&&(D=p==1&&!v||p==3&&!P?gt(Rd.size/2):0),D}let ec=o.padding=(e.padding||[Ds,Ds,Ds,Ds]).map(f=>ke(Ne(f,Ds))),to=o._padding=
ec.map((f,p)=>f(o,p,xo,0)),Mt,_t=null,wt=null,wr=s==1?x[0].idxs:null,hn=null,Is=!1;function tc(f,p){if(t=f??[],o.data=o._data=t,s==2){Mt=0;for(let $=1;$<x.length;$++)Mt+=t[$][0].length}else{t.length==
0&&(o.data=o._data=t=[[]]),hn=t[0],Mt=hn.length;let $=t;if(me==2){$=t.slice();let g=$[0]=Array(Mt);for(let _=0;_<Mt;_++)g[_]=_}o._data=t=$}if(ns(!0),kt("setData"),me==2&&(Ko=!0),p!==!1){let $=R;$.auto(
o,Is)?Dl():oo(F,$.min,$.max),vo=vo||V.left>=0,rn=!0,os()}}o.setData=tc;function Dl(){Is=!0;let f,p;s==1&&(Mt>0?(_t=wr[0]=0,wt=wr[1]=Mt-1,f=t[0][_t],p=t[0][wt],me==2?(f=_t,p=wt):f==p&&(me==3?[f,p]=wl(f,
f,R.log,!1):me==4?[f,p]=Si(f,f,R.log,!1):R.time?p=f+gt(86400/O):[f,p]=gl(f,p,Ti,!0))):(_t=wr[0]=f=null,wt=wr[1]=p=null)),oo(F,f,p)}let yr,ts,Il,Wl,Bl,Hl,jl,zl,Ul,jt;function nc(f,p,$,g,_,v){f??=ld,$??=
Mi,g??="butt",_??=ld,v??="round",f!=yr&&(h.strokeStyle=yr=f),_!=ts&&(h.fillStyle=ts=_),p!=Il&&(h.lineWidth=Il=p),v!=Bl&&(h.lineJoin=Bl=v),g!=Hl&&(h.lineCap=Hl=g),$!=Wl&&h.setLineDash(Wl=$)}function oc(f,p,$,g){
p!=ts&&(h.fillStyle=ts=p),f!=jl&&(h.font=jl=f),$!=zl&&(h.textAlign=zl=$),g!=Ul&&(h.textBaseline=Ul=g)}function Vl(f,p,$,g,_=0){if(g.length>0&&f.auto(o,Is)&&(p==null||p.min==null)){let v=Ne(_t,0),S=Ne(
wt,g.length-1),P=$.min==null?xb(g,v,S,_,f.distr==3):[$.min,$.max];f.min=yn(f.min,$.min=P[0]),f.max=Wt(f.max,$.max=P[1])}}let sc={min:null,max:null};function ph(){for(let g in T){let _=T[g];Y[g]==null&&
(_.min==null||Y[F]!=null&&_.auto(o,Is))&&(Y[g]=sc)}for(let g in T){let _=T[g];Y[g]==null&&_.from!=null&&Y[_.from]!=null&&(Y[g]=sc)}Y[F]!=null&&ns(!0);let f={};for(let g in Y){let _=Y[g];if(_!=null){let v=f[g]=
Ts(T[g],Ab);if(_.min!=null)mt(v,_);else if(g!=F||s==2)if(Mt==0&&v.from==null){let S=v.range(o,null,null,g);v.min=S[0],v.max=S[1]}else v.min=Ie,v.max=-Ie}}if(Mt>0){x.forEach((g,_)=>{if(s==1){let v=g.scale,
S=Y[v];if(S==null)return;let P=f[v];if(_==0){let A=P.range(o,P.min,P.max,v);P.min=A[0],P.max=A[1],_t=wn(P.min,t[0]),wt=wn(P.max,t[0]),wt-_t>1&&(t[0][_t]<P.min&&_t++,t[0][wt]>P.max&&wt--),g.min=hn[_t],
g.max=hn[wt]}else g.show&&g.auto&&Vl(P,S,g,t[_],g.sorted);g.idxs[0]=_t,g.idxs[1]=wt}else if(_>0&&g.show&&g.auto){let[v,S]=g.facets,P=v.scale,A=S.scale,[D,I]=t[_],j=f[P],oe=f[A];j!=null&&Vl(j,Y[P],v,D,
v.sorted),oe!=null&&Vl(oe,Y[A],S,I,S.sorted),g.min=S.min,g.max=S.max}});for(let g in f){let _=f[g],v=Y[g];if(_.from==null&&(v==null||v.min==null)){let S=_.range(o,_.min==Ie?null:_.min,_.max==-Ie?null:
_.max,g);_.min=S[0],_.max=S[1]}}}for(let g in f){let _=f[g];if(_.from!=null){let v=f[_.from];if(v.min==null)_.min=_.max=null;else{let S=_.range(o,v.min,v.max,g);_.min=S[0],_.max=S[1]}}}let p={},$=!1;for(let g in f){
let _=f[g],v=T[g];if(v.min!=_.min||v.max!=_.max){v.min=_.min,v.max=_.max;let S=v.distr;v._min=S==3?Qn(v.min):S==4?ii(v.min,v.asinh):S==100?v.fwd(v.min):v.min,v._max=S==3?Qn(v.max):S==4?ii(v.max,v.asinh):
S==100?v.fwd(v.max):v.max,p[g]=$=!0}}if($){x.forEach((g,_)=>{s==2?_>0&&p.y&&(g._paths=null):p[g.scale]&&(g._paths=null)});for(let g in p)Ko=!0,kt("setScale",g);Lt&&V.left>=0&&(vo=rn=!0)}for(let g in Y)
Y[g]=null}function mh(f){let p=$i(_t-1,0,Mt-1),$=$i(wt+1,0,Mt-1);for(;f[p]==null&&p>0;)p--;for(;f[$]==null&&$<Mt-1;)$++;return[p,$]}function hh(){if(Mt>0){let f=x.some(p=>p._focus)&&jt!=xn.alpha;f&&(h.
globalAlpha=jt=xn.alpha),x.forEach((p,$)=>{if($>0&&p.show&&(rc($,!1),rc($,!0),p._paths==null)){let g=jt;jt!=p.alpha&&(h.globalAlpha=jt=p.alpha);let _=s==2?[0,t[$][0].length-1]:mh(t[$]);p._paths=p.paths(
o,$,_[0],_[1]),jt!=g&&(h.globalAlpha=jt=g)}}),x.forEach((p,$)=>{if($>0&&p.show){let g=jt;jt!=p.alpha&&(h.globalAlpha=jt=p.alpha),p._paths!=null&&lc($,!1);{let _=p._paths!=null?p._paths.gaps:null,v=p.points.
show(o,$,_t,wt,_),S=p.points.filter(o,$,v,_);(v||S)&&(p.points._paths=p.points.paths(o,$,_t,wt,S),lc($,!0))}jt!=g&&(h.globalAlpha=jt=g),kt("drawSeries",$)}}),f&&(h.globalAlpha=jt=1)}}function rc(f,p){
let $=p?x[f].points:x[f];$._stroke=$.stroke(o,f),$._fill=$.fill(o,f)}function lc(f,p){let $=p?x[f].points:x[f],{stroke:g,fill:_,clip:v,flags:S,_stroke:P=$._stroke,_fill:A=$._fill,_width:D=$.width}=$._paths;
D=We(D*Re,3);let I=null,j=D%2/2;p&&A==null&&(A=D>0?"#fff":P);let oe=$.pxAlign==1&&j>0;if(oe&&h.translate(j,j),!p){let Ae=Jt-D/2,Ce=sn-D/2,_e=Ht+D,X=mn+D;I=new Path2D,I.rect(Ae,Ce,_e,X)}p?Jl(P,D,$.dash,
$.cap,A,g,_,S,v):$h(f,P,D,$.dash,$.cap,A,g,_,S,I,v),oe&&h.translate(-j,-j)}function $h(f,p,$,g,_,v,S,P,A,D,I){let j=!1;A!=0&&z.forEach((oe,Ae)=>{if(oe.series[0]==f){let Ce=x[oe.series[1]],_e=t[oe.series[1]],
X=(Ce._paths||hr).band;$o(X)&&(X=oe.dir==1?X[0]:X[1]);let J,Je=null;Ce.show&&X&&Tb(_e,_t,wt)?(Je=oe.fill(o,Ae)||v,J=Ce._paths.clip):X=null,Jl(p,$,g,_,Je,S,P,A,D,I,J,X),j=!0}}),j||Jl(p,$,g,_,v,S,P,A,D,
I)}let ac=Os|_i;function Jl(f,p,$,g,_,v,S,P,A,D,I,j){nc(f,p,$,g,_),(A||D||j)&&(h.save(),A&&h.clip(A),D&&h.clip(D)),j?(P&ac)==ac?(h.clip(j),I&&h.clip(I),kr(_,S),vr(f,v,p)):P&_i?(kr(_,S),h.clip(j),vr(f,
v,p)):P&Os&&(h.save(),h.clip(j),I&&h.clip(I),kr(_,S),h.restore(),vr(f,v,p)):(kr(_,S),vr(f,v,p)),(A||D||j)&&h.restore()}function vr(f,p,$){$>0&&(p instanceof Map?p.forEach((g,_)=>{h.strokeStyle=yr=_,h.
stroke(g)}):p!=null&&f&&h.stroke(p))}function kr(f,p){p instanceof Map?p.forEach(($,g)=>{h.fillStyle=ts=g,h.fill($)}):p!=null&&f&&h.fill(p)}function gh(f,p,$,g){let _=N[f],v;if(g<=0)v=[0,0];else{let S=_.
_space=_.space(o,f,p,$,g),P=_._incrs=_.incrs(o,f,p,$,g,S);v=J0(p,$,P,g,S)}return _._found=v}function Gl(f,p,$,g,_,v,S,P,A,D){let I=S%2/2;y==1&&h.translate(I,I),nc(P,S,A,D,P),h.beginPath();let j,oe,Ae,
Ce,_e=_+(g==0||g==3?-v:v);$==0?(oe=_,Ce=_e):(j=_,Ae=_e);for(let X=0;X<f.length;X++)p[X]!=null&&($==0?j=Ae=f[X]:oe=Ce=f[X],h.moveTo(j,oe),h.lineTo(Ae,Ce));h.stroke(),y==1&&h.translate(-I,-I)}function bh(f){
let p=!0;return N.forEach(($,g)=>{if(!$.show)return;let _=T[$.scale];if(_.min==null){$._show&&(p=!1,$._show=!1,ns(!1));return}else $._show||(p=!1,$._show=!0,ns(!1));let v=$.side,S=v%2,{min:P,max:A}=_,
[D,I]=gh(g,P,A,S==0?fe:H);if(I==0)return;let j=_.distr==2,oe=$._splits=$.splits(o,g,P,A,D,I,j),Ae=_.distr==2?oe.map(J=>hn[J]):oe,Ce=_.distr==2?hn[oe[1]]-hn[oe[0]]:D,_e=$._values=$.values(o,$.filter(o,
Ae,g,I,Ce),g,I,Ce);$._rotate=v==2?$.rotate(o,_e,g,I):0;let X=$._size;$._size=dn($.size(o,_e,g,f)),X!=null&&$._size!=X&&(p=!1)}),p}function _h(f){let p=!0;return ec.forEach(($,g)=>{let _=$(o,g,xo,f);_!=
to[g]&&(p=!1),to[g]=_}),p}function wh(){for(let f=0;f<N.length;f++){let p=N[f];if(!p.show||!p._show)continue;let $=p.side,g=$%2,_,v,S=p.stroke(o,f),P=$==0||$==3?-1:1,[A,D]=p._found;if(p.label!=null){let Dt=p.
labelGap*P,Kt=gt((p._lpos+Dt)*Re);oc(p.labelFont[0],S,"center",$==2?"top":rd),h.save(),g==1?(_=v=0,h.translate(Kt,gt(sn+mn/2)),h.rotate(($==3?-hl:hl)/2)):(_=gt(Jt+Ht/2),v=Kt);let Oo=Gd(p.label)?p.label(
o,f,A,D):p.label;h.fillText(Oo,_,v),h.restore()}if(D==0)continue;let I=T[p.scale],j=g==0?Ht:mn,oe=g==0?Jt:sn,Ae=p._splits,Ce=I.distr==2?Ae.map(Dt=>hn[Dt]):Ae,_e=I.distr==2?hn[Ae[1]]-hn[Ae[0]]:A,X=p.ticks,
J=p.border,Je=X.show?X.size:0,ct=gt(Je*Re),xt=gt((p.alignTo==2?p._size-Je-p.gap:p.gap)*Re),De=p._rotate*-hl/180,ut=k(p._pos*Re),Gt=(ct+xt)*P,qt=ut+Gt;v=g==0?qt:0,_=g==1?qt:0;let an=p.font[0],$n=p.align==
1?ys:p.align==2?ri:De>0?ys:De<0?ri:g==0?"center":$==3?ri:ys,On=De||g==1?"middle":$==2?"top":rd;oc(an,S,$n,On);let Qt=p.font[1]*p.lineGap,cn=Ae.map(Dt=>k(i(Dt,I,j,oe))),gn=p._values;for(let Dt=0;Dt<gn.
length;Dt++){let Kt=gn[Dt];if(Kt!=null){g==0?_=cn[Dt]:v=cn[Dt],Kt=""+Kt;let Oo=Kt.indexOf(`
`)==-1?[Kt]:Kt.split(/\n/gm);for(let It=0;It<Oo.length;It++){let Tc=Oo[It];De?(h.save(),h.translate(_,v+It*Qt),h.rotate(De),h.fillText(Tc,0,0),h.restore()):h.fillText(Tc,_,v+It*Qt)}}}X.show&&Gl(cn,X.filter(
o,Ce,f,D,_e),g,$,ut,ct,We(X.width*Re,3),X.stroke(o,f),X.dash,X.cap);let Mn=p.grid;Mn.show&&Gl(cn,Mn.filter(o,Ce,f,D,_e),g,g==0?2:1,g==0?sn:Jt,g==0?mn:Ht,We(Mn.width*Re,3),Mn.stroke(o,f),Mn.dash,Mn.cap),
J.show&&Gl([ut],[1],g==0?1:0,g==0?1:2,g==1?sn:Jt,g==1?mn:Ht,We(J.width*Re,3),J.stroke(o,f),J.dash,J.cap)}kt("drawAxes")}function ns(f){x.forEach((p,$)=>{$>0&&(p._paths=null,f&&(s==1?(p.min=null,p.max=
null):p.facets.forEach(g=>{g.min=null,g.max=null})))})}let xr=!1,Ql=!1,Ws=[];function yh(){Ql=!1;for(let f=0;f<Ws.length;f++)kt(...Ws[f]);Ws.length=0}function os(){xr||(Wb(ic),xr=!0)}function vh(f,p=!1){
xr=!0,Ql=p,f(o),ic(),p&&Ws.length>0&&queueMicrotask(yh)}o.batch=vh;function ic(){if(Fl&&(ph(),Fl=!1),Ko&&(lh(),Ko=!1),br){if(Ke(b,ys,Be),Ke(b,"top",$t),Ke(b,fr,fe),Ke(b,dr,H),Ke(w,ys,Be),Ke(w,"top",$t),
Ke(w,fr,fe),Ke(w,dr,H),Ke(d,fr,qn),Ke(d,dr,_o),m.width=gt(qn*Re),m.height=gt(_o*Re),N.forEach(({_el:f,_show:p,_size:$,_pos:g,side:_})=>{if(f!=null)if(p){let v=_===3||_===0?$:0,S=_%2==1;Ke(f,S?"left":"\
top",g-v),Ke(f,S?"width":"height",$),Ke(f,S?"top":"left",S?$t:Be),Ke(f,S?"height":"width",S?H:fe),mi(f,Bo)}else en(f,Bo)}),yr=ts=Il=Bl=Hl=jl=zl=Ul=Wl=null,jt=1,js(!0),Be!=Qo||$t!=wo||fe!=kn||H!=yo){ns(
!1);let f=fe/kn,p=H/yo;if(Lt&&!vo&&V.left>=0){V.left*=f,V.top*=p,ss&&Rn(ss,gt(V.left),0,fe,H),rs&&Rn(rs,0,gt(V.top),fe,H);for(let $=0;$<ln.length;$++){let g=ln[$];g!=null&&(Xo[$]*=f,es[$]*=p,Rn(g,dn(Xo[$]),
dn(es[$]),fe,H))}}if(Ve.show&&!_r&&Ve.left>=0&&Ve.width>0){Ve.left*=f,Ve.width*=f,Ve.top*=p,Ve.height*=p;for(let $ in ta)Ke(is,$,Ve[$])}Qo=Be,wo=$t,kn=fe,yo=H}kt("setSize"),br=!1}qn>0&&_o>0&&(h.clearRect(
0,0,m.width,m.height),kt("drawClear"),Z.forEach(f=>f()),kt("draw")),Ve.show&&_r&&(Sr(Ve),_r=!1),Lt&&vo&&(To(null,!0,!1),vo=!1),ge.show&&ge.live&&rn&&(Xl(),rn=!1),c||(c=!0,o.status=1,kt("ready")),Is=!1,
xr=!1}o.redraw=(f,p)=>{Ko=p||!1,f!==!1?oo(F,R.min,R.max):os()};function Kl(f,p){let $=T[f];if($.from==null){if(Mt==0){let g=$.range(o,p.min,p.max,f);p.min=g[0],p.max=g[1]}if(p.min>p.max){let g=p.min;p.
min=p.max,p.max=g}if(Mt>1&&p.min!=null&&p.max!=null&&p.max-p.min<1e-16)return;f==F&&$.distr==2&&Mt>0&&(p.min=wn(p.min,t[0]),p.max=wn(p.max,t[0]),p.min==p.max&&p.max++),Y[f]=p,Fl=!0,os()}}o.setScale=Kl;
let Yl,Zl,ss,rs,cc,uc,ls,as,fc,dc,Ue,Xe,no=!1,Ct=V.drag,yt=Ct.x,vt=Ct.y;Lt&&(V.x&&(Yl=fn(ub,w)),V.y&&(Zl=fn(fb,w)),R.ori==0?(ss=Yl,rs=Zl):(ss=Zl,rs=Yl),Ue=V.left,Xe=V.top);let Ve=o.select=mt({show:!0,
over:!0,left:0,width:0,top:0,height:0},e.select),is=Ve.show?fn(cb,Ve.over?w:b):null;function Sr(f,p){if(Ve.show){for(let $ in f)Ve[$]=f[$],$ in ta&&Ke(is,$,f[$]);p!==!1&&kt("setSelect")}}o.setSelect=Sr;
function kh(f){if(x[f].show)ht&&mi(st[f],Bo);else if(ht&&en(st[f],Bo),Lt){let $=Zo?ln[0]:ln[f];$!=null&&Rn($,-10,-10,fe,H)}}function oo(f,p,$){Kl(f,{min:p,max:$})}function Sn(f,p,$,g){p.focus!=null&&Mh(
f),p.show!=null&&x.forEach((_,v)=>{v>0&&(f==v||f==null)&&(_.show=p.show,kh(v),s==2?(oo(_.facets[0].scale,null,null),oo(_.facets[1].scale,null,null)):oo(_.scale,null,null),os())}),$!==!1&&kt("setSeries",
f,p),g&&zs("setSeries",o,f,p)}o.setSeries=Sn;function xh(f,p){mt(z[f],p)}function Sh(f,p){f.fill=ke(f.fill||null),f.dir=Ne(f.dir,-1),p=p??z.length,z.splice(p,0,f)}function Th(f){f==null?z.length=0:z.splice(
f,1)}o.addBand=Sh,o.setBand=xh,o.delBand=Th;function Oh(f,p){x[f].alpha=p,Lt&&ln[f]!=null&&(ln[f].style.opacity=p),ht&&st[f]&&(st[f].style.opacity=p)}let Dn,so,So,cs={focus:!0};function Mh(f){if(f!=So){
let p=f==null,$=xn.alpha!=1;x.forEach((g,_)=>{if(s==1||_>0){let v=p||_==0||_==f;g._focus=p?null:v,$&&Oh(_,v?1:xn.alpha)}}),So=f,$&&os()}}ht&&Yo&&Ft(cd,Le,f=>{V._lock||(ko(f),So!=null&&Sn(null,cs,!0,pt.
setSeries))});function Tn(f,p,$){let g=T[p];$&&(f=f/Re-(g.ori==1?$t:Be));let _=fe;g.ori==1&&(_=H,f=_-f),g.dir==-1&&(f=_-f);let v=g._min,S=g._max,P=f/_,A=v+(S-v)*P,D=g.distr;return D==3?xs(10,A):D==4?Mb(
A,g.asinh):D==100?g.bwd(A):A}function Ch(f,p){let $=Tn(f,F,p);return wn($,t[0],_t,wt)}o.valToIdx=f=>wn(f,t[0]),o.posToIdx=Ch,o.posToVal=Tn,o.valToPos=(f,p,$)=>T[p].ori==0?r(f,T[p],$?Ht:fe,$?Jt:0):a(f,
T[p],$?mn:H,$?sn:0),o.setCursor=(f,p,$)=>{Ue=f.left,Xe=f.top,To(null,p,$)};function pc(f,p){Ke(is,ys,Ve.left=f),Ke(is,fr,Ve.width=p)}function mc(f,p){Ke(is,"top",Ve.top=f),Ke(is,dr,Ve.height=p)}let Bs=R.
ori==0?pc:mc,Hs=R.ori==1?pc:mc;function Ph(){if(ht&&ge.live)for(let f=s==2?1:0;f<x.length;f++){if(f==0&&on)continue;let p=ge.values[f],$=0;for(let g in p)vn[f][$++].firstChild.nodeValue=p[g]}}function Xl(f,p){
if(f!=null&&(f.idxs?f.idxs.forEach(($,g)=>{qe[g]=$}):Nb(f.idx)||qe.fill(f.idx),ge.idx=qe[0]),ht&&ge.live){for(let $=0;$<x.length;$++)($>0||s==1&&!on)&&Eh($,qe[$]);Ph()}rn=!1,p!==!1&&kt("setLegend")}o.
setLegend=Xl;function Eh(f,p){let $=x[f],g=f==0&&me==2?hn:t[f],_;on?_=$.values(o,f,p)??eo:(_=$.value(o,p==null?null:g[p],f,p),_=_==null?eo:{_}),ge.values[f]=_}function To(f,p,$){fc=Ue,dc=Xe,[Ue,Xe]=V.
move(o,Ue,Xe),V.left=Ue,V.top=Xe,Lt&&(ss&&Rn(ss,gt(Ue),0,fe,H),rs&&Rn(rs,0,gt(Xe),fe,H));let g,_=_t>wt;Dn=Ie,so=null;let v=R.ori==0?fe:H,S=R.ori==1?fe:H;if(Ue<0||Mt==0||_){g=V.idx=null;for(let P=0;P<x.
length;P++){let A=ln[P];A!=null&&Rn(A,-10,-10,fe,H)}Yo&&Sn(null,cs,!0,f==null&&pt.setSeries),ge.live&&(qe.fill(g),rn=!0)}else{let P,A,D;s==1&&(P=R.ori==0?Ue:Xe,A=Tn(P,F),g=V.idx=wn(A,t[0],_t,wt),D=U(t[0][g],
R,v,0));let I=-10,j=-10,oe=0,Ae=0,Ce=!0,_e="",X="";for(let J=s==2?1:0;J<x.length;J++){let Je=x[J],ct=qe[J],xt=ct==null?null:s==1?t[J][ct]:t[J][1][ct],De=V.dataIdx(o,J,g,A),ut=De==null?null:s==1?t[J][De]:
t[J][1][De];if(rn=rn||ut!=xt||De!=ct,qe[J]=De,J>0&&Je.show){let Gt=De==null?-10:De==g?D:U(s==1?t[0][De]:t[J][0][De],R,v,0),qt=ut==null?-10:ne(ut,s==1?T[Je.scale]:T[Je.facets[1].scale],S,0);if(Yo&&ut!=
null){let an=R.ori==1?Ue:Xe,$n=bt(xn.dist(o,J,De,qt,an));if($n<Dn){let On=xn.bias;if(On!=0){let Qt=Tn(an,Je.scale),cn=ut>=0?1:-1,gn=Qt>=0?1:-1;gn==cn&&(gn==1?On==1?ut>=Qt:ut<=Qt:On==1?ut<=Qt:ut>=Qt)&&
(Dn=$n,so=J)}else Dn=$n,so=J}}if(rn||Zo){let an,$n;R.ori==0?(an=Gt,$n=qt):(an=qt,$n=Gt);let On,Qt,cn,gn,Mn,Dt,Kt=!0,Oo=Pt.bbox;if(Oo!=null){Kt=!1;let It=Oo(o,J);cn=It.left,gn=It.top,On=It.width,Qt=It.
height}else cn=an,gn=$n,On=Qt=Pt.size(o,J);if(Dt=Pt.fill(o,J),Mn=Pt.stroke(o,J),Zo)J==so&&Dn<=xn.prox&&(I=cn,j=gn,oe=On,Ae=Qt,Ce=Kt,_e=Dt,X=Mn);else{let It=ln[J];It!=null&&(Xo[J]=cn,es[J]=gn,$d(It,On,
Qt,Kt),md(It,Dt,Mn),Rn(It,dn(cn),dn(gn),fe,H))}}}}if(Zo){let J=xn.prox,Je=So==null?Dn<=J:Dn>J||so!=So;if(rn||Je){let ct=ln[0];ct!=null&&(Xo[0]=I,es[0]=j,$d(ct,oe,Ae,Ce),md(ct,_e,X),Rn(ct,dn(I),dn(j),fe,
H))}}}if(Ve.show&&no)if(f!=null){let[P,A]=pt.scales,[D,I]=pt.match,[j,oe]=f.cursor.sync.scales,Ae=f.cursor.drag;if(yt=Ae._x,vt=Ae._y,yt||vt){let{left:Ce,top:_e,width:X,height:J}=f.select,Je=f.scales[j].
ori,ct=f.posToVal,xt,De,ut,Gt,qt,an=P!=null&&D(P,j),$n=A!=null&&I(A,oe);an&&yt?(Je==0?(xt=Ce,De=X):(xt=_e,De=J),ut=T[P],Gt=U(ct(xt,j),ut,v,0),qt=U(ct(xt+De,j),ut,v,0),Bs(yn(Gt,qt),bt(qt-Gt))):Bs(0,v),
$n&&vt?(Je==1?(xt=Ce,De=X):(xt=_e,De=J),ut=T[A],Gt=ne(ct(xt,oe),ut,S,0),qt=ne(ct(xt+De,oe),ut,S,0),Hs(yn(Gt,qt),bt(qt-Gt))):Hs(0,S)}else na()}else{let P=bt(fc-cc),A=bt(dc-uc);if(R.ori==1){let oe=P;P=A,
A=oe}yt=Ct.x&&P>=Ct.dist,vt=Ct.y&&A>=Ct.dist;let D=Ct.uni;D!=null?yt&&vt&&(yt=P>=D,vt=A>=D,!yt&&!vt&&(A>P?vt=!0:yt=!0)):Ct.x&&Ct.y&&(yt||vt)&&(yt=vt=!0);let I,j;yt&&(R.ori==0?(I=ls,j=Ue):(I=as,j=Xe),Bs(
yn(I,j),bt(j-I)),vt||Hs(0,S)),vt&&(R.ori==1?(I=ls,j=Ue):(I=as,j=Xe),Hs(yn(I,j),bt(j-I)),yt||Bs(0,v)),!yt&&!vt&&(Bs(0,0),Hs(0,0))}if(Ct._x=yt,Ct._y=vt,f==null){if($){if(Sc!=null){let[P,A]=pt.scales;pt.
values[0]=P!=null?Tn(R.ori==0?Ue:Xe,P):null,pt.values[1]=A!=null?Tn(R.ori==1?Ue:Xe,A):null}zs(li,o,Ue,Xe,fe,H,g)}if(Yo){let P=$&&pt.setSeries,A=xn.prox;So==null?Dn<=A&&Sn(so,cs,!0,P):Dn>A?Sn(null,cs,!0,
P):so!=So&&Sn(so,cs,!0,P)}}rn&&(ge.idx=g,Xl()),p!==!1&&kt("setCursor")}let ro=null;Object.defineProperty(o,"rect",{get(){return ro==null&&js(!1),ro}});function js(f=!1){f?ro=null:(ro=w.getBoundingClientRect(),
kt("syncRect",ro))}function hc(f,p,$,g,_,v,S){V._lock||no&&f!=null&&f.movementX==0&&f.movementY==0||(ea(f,p,$,g,_,v,S,!1,f!=null),f!=null?To(null,!0,!0):To(p,!0,!1))}function ea(f,p,$,g,_,v,S,P,A){if(ro==
null&&js(!1),ko(f),f!=null)$=f.clientX-ro.left,g=f.clientY-ro.top;else{if($<0||g<0){Ue=-10,Xe=-10;return}let[D,I]=pt.scales,j=p.cursor.sync,[oe,Ae]=j.values,[Ce,_e]=j.scales,[X,J]=pt.match,Je=p.axes[0].
side%2==1,ct=R.ori==0?fe:H,xt=R.ori==1?fe:H,De=Je?v:_,ut=Je?_:v,Gt=Je?g:$,qt=Je?$:g;if(Ce!=null?$=X(D,Ce)?i(oe,T[D],ct,0):-10:$=ct*(Gt/De),_e!=null?g=J(I,_e)?i(Ae,T[I],xt,0):-10:g=xt*(qt/ut),R.ori==1){
let an=$;$=g,g=an}}A&&(p==null||p.cursor.event.type==li)&&(($<=1||$>=fe-1)&&($=Io($,fe)),(g<=1||g>=H-1)&&(g=Io(g,H))),P?(cc=$,uc=g,[ls,as]=V.move(o,$,g)):(Ue=$,Xe=g)}let ta={width:0,height:0,left:0,top:0};
function na(){Sr(ta,!1)}let $c,gc,bc,_c;function wc(f,p,$,g,_,v,S){no=!0,yt=vt=Ct._x=Ct._y=!1,ea(f,p,$,g,_,v,S,!0,!1),f!=null&&(Ft(ai,di,yc,!1),zs(ad,o,ls,as,fe,H,null));let{left:P,top:A,width:D,height:I}=Ve;
$c=P,gc=A,bc=D,_c=I}function yc(f,p,$,g,_,v,S){no=Ct._x=Ct._y=!1,ea(f,p,$,g,_,v,S,!1,!0);let{left:P,top:A,width:D,height:I}=Ve,j=D>0||I>0,oe=$c!=P||gc!=A||bc!=D||_c!=I;if(j&&oe&&Sr(Ve),Ct.setScale&&j&&
oe){let Ae=P,Ce=D,_e=A,X=I;if(R.ori==1&&(Ae=A,Ce=I,_e=P,X=D),yt&&oo(F,Tn(Ae,F),Tn(Ae+Ce,F)),vt)for(let J in T){let Je=T[J];J!=F&&Je.from==null&&Je.min!=Ie&&oo(J,Tn(_e+X,J),Tn(_e,J))}na()}else V.lock&&
(V._lock=!V._lock,To(p,!0,f!=null));f!=null&&(Go(ai,di),zs(ai,o,Ue,Xe,fe,H,null))}function Nh(f,p,$,g,_,v,S){if(V._lock)return;ko(f);let P=no;if(no){let A=!0,D=!0,I=10,j,oe;R.ori==0?(j=yt,oe=vt):(j=vt,
oe=yt),j&&oe&&(A=Ue<=I||Ue>=fe-I,D=Xe<=I||Xe>=H-I),j&&A&&(Ue=Ue<ls?0:fe),oe&&D&&(Xe=Xe<as?0:H),To(null,!0,!0),no=!1}Ue=-10,Xe=-10,qe.fill(null),To(null,!0,!0),P&&(no=P)}function vc(f,p,$,g,_,v,S){V._lock||
(ko(f),Dl(),na(),f!=null&&zs(ud,o,Ue,Xe,fe,H,null))}function kc(){N.forEach(G0),ql(o.width,o.height,!0)}Ho($l,ks,kc);let us={};us.mousedown=wc,us.mousemove=hc,us.mouseup=yc,us.dblclick=vc,us.setSeries=
(f,p,$,g)=>{let _=pt.match[2];$=_(o,p,$),$!=-1&&Sn($,g,!0,!1)},Lt&&(Ft(ad,w,wc),Ft(li,w,hc),Ft(id,w,f=>{ko(f),js(!1)}),Ft(cd,w,Nh),Ft(ud,w,vc),wi.add(o),o.syncRect=js);let Tr=o.hooks=e.hooks||{};function kt(f,p,$){
Ql?Ws.push([f,p,$]):f in Tr&&Tr[f].forEach(g=>{g.call(null,o,p,$)})}(e.plugins||[]).forEach(f=>{for(let p in f.hooks)Tr[p]=(Tr[p]||[]).concat(f.hooks[p])});let xc=(f,p,$)=>$,pt=mt({key:null,setSeries:!1,
filters:{pub:yd,sub:yd},scales:[F,x[1]?x[1].scale:null],match:[vd,vd,xc],values:[null,null]},V.sync);pt.match.length==2&&pt.match.push(xc),V.sync=pt;let Sc=pt.key,oa=bp(Sc);function zs(f,p,$,g,_,v,S){
pt.filters.pub(f,p,$,g,_,v,S)&&oa.pub(f,p,$,g,_,v,S)}oa.sub(o);function Ah(f,p,$,g,_,v,S){pt.filters.sub(f,p,$,g,_,v,S)&&us[f](null,p,$,g,_,v,S)}o.pub=Ah;function Rh(){oa.unsub(o),wi.delete(o),bo.clear(),
hi($l,ks,kc),u.remove(),Le?.remove(),kt("destroy")}o.destroy=Rh;function sa(){kt("init",e,t),tc(t||e.data,!1),Y[F]?Kl(F,Y[F]):Dl(),_r=Ve.show&&(Ve.width>0||Ve.height>0),vo=rn=!0,ql(e.width,e.height)}return x.
forEach(Xi),N.forEach(dh),n?n instanceof HTMLElement?(n.appendChild(u),sa()):n(o,sa):sa(),o}Ot.assign=mt;Ot.fmtNum=Oi;Ot.rangeNum=gl;Ot.rangeLog=wl;Ot.rangeAsinh=Si;Ot.orient=zo;Ot.pxRatio=Re;Ot.join=
Ib;Ot.fmtDate=Ci,Ot.tzDate=Kb;Ot.sync=bp;{Ot.addGap=N0,Ot.clipGaps=kl;let e=Ot.paths={points:xp};e.linear=Tp,e.stepped=L0,e.bars=F0,e.spline=D0}var Pp=150,Es=[.001,.01,.1,1,10,60,600,3600,21600,86400,604800],Ns=e=>getComputedStyle(document.documentElement).getPropertyValue(`--${e}`).trim();function Ln(e){let{title:t,times:n,lines:o,format:s,log:r}=e,
a=de(null),i=de(void 0),c=de(e),[u,m]=W(null);c.current=e,Oe(()=>{let d=a.current,b=new Ot({...Q0(()=>c.current,m),width:d.clientWidth,height:Pp},[[]],d);i.current=b;let w=new ResizeObserver(()=>b.setSize(
{width:d.clientWidth,height:Pp})),y=()=>b.redraw(!1,!0);return w.observe(d),addEventListener("theme",y),document.fonts.ready.then(y),()=>{w.disconnect(),removeEventListener("theme",y),b.destroy()}},[]),
Oe(()=>{let d=o.map(({values:b})=>r?b.map(w=>w===null?w:Math.max(w,Es[0])):b);i.current?.setData([n,...d])},[n]);let h=({values:d})=>(u===null?d.findLast(b=>b!==null):d[u])??null;return l`<section class="card plot">
		<header>
			<h2>${t}</h2>
			<div class="aside">${u!==null&&n[u]?Se(n[u]):Br()}</div>
		</header>
		<div class="legend">
			${o.map(d=>l`
				<span class="key ${d.colour}">${d.label} <b>${s(h(d))}</b></span>
			`)}
		</div>
		<div class="canvas" ref=${a} role="img" aria-label="${t}, over time"></div>
	</section>`}function Q0(e,t){let{lines:n,log:o,tick:s}=e(),r={stroke:()=>Ns("muted"),font:"11px Inter, sans-serif",ticks:{show:!1}};return{legend:{show:!1},padding:[12,16,0,0],cursor:{y:!1,drag:{x:!1},
sync:{key:"time"},points:{size:6}},scales:{y:o?{distr:3,range:(i,c,u)=>{let m=Math.min(Es.findLastIndex(d=>d<=(c??.01)),Es.length-2),h=Es.find((d,b)=>b>m&&d>=(u??1))??u;return[Es[Math.max(m,0)],h]}}:{
range:(i,c,u)=>[0,Math.max((u??0)*1.1,4)]}},axes:[{...r,size:26,space:70,grid:{show:!1},values:(i,c,u,m,h)=>c.map(d=>h>=86400||Gs(d)==="00:00"?au(d):Gs(d))},{...r,size:60,space:28,grid:{stroke:()=>Ns(
"line"),width:1},values:(i,c)=>c.map(u=>u===null?"":s(u)),...o&&{splits:(i,c,u,m)=>Es.filter(h=>h>=u&&h<=m),filter:(i,c)=>c}}],series:[{},...n.map(i=>({width:1.5,stroke:()=>Ns(i.colour),dash:i.dashed?
[4,4]:void 0,fill:i.filled?()=>`${Ns(i.colour)}1f`:void 0,points:{show:!1,size:3,fill:()=>Ns(i.colour),filter:K0}}))],hooks:{setCursor:[i=>t(i.cursor.idx??null)],draw:[i=>Y0(i,e().marks)]}}}function K0(e,t){
let n=Array.from(e.data[t]??[]);return n.flatMap((o,s)=>o!==null&&(n[s-1]??n[s+1]??null)===null?[s]:[])}function Y0(e,t){let{ctx:n,bbox:o}=e,s=Ot.pxRatio;n.save(),n.strokeStyle=n.fillStyle=Ns("muted"),
n.lineWidth=s,n.font=`${10*s}px Inter, sans-serif`,n.textAlign="center",n.textBaseline="bottom",n.setLineDash([2*s,3*s]);let r=-1/0;for(let{at:a,kind:i}of t){let c=Math.min(Math.round(e.valToPos(a,"x",
!0)),o.left+o.width);if(!(c>=o.left))continue;n.beginPath(),n.moveTo(c,o.top),n.lineTo(c,o.top+o.height),n.stroke();let u=Math.max(c,o.left+14*s);u-r>40*s&&n.fillText(i,r=u,o.top)}n.restore()}var Ep=[["hour","Hour"],["day","Day"],["week","Week"]];function Yn(e){return Ep.some(([t])=>t===e.range)?e.range:"hour"}function Zn({range:e}){return l`<${En} label="Time range" options=${Ep} param="range" value=${e} />`}
function As(e,t){return B(le("history",{range:e,...t}),e==="hour"?Te*2:ze)}function Ol(e,t){if(!e)return null;let n=e[t].slice(-1-Math.ceil(60/e.step),-1).filter(o=>o!==null);return n.length?n.reduce(
(o,s)=>o+s)*60/(n.length*e.step):null}var Z0=30;function Fi(e,t){return Math.max(Math.min(e.findIndex(n=>n!==null)-1,t-Z0),0)}function qi({from:e,step:t},n){let o=lt()-(e+(n.length-1)*t),s=n.length-+(o<
30),r=Fi(n,s),a=c=>(c??[]).slice(r,s),i=c=>a(c.map((u,m)=>u===null?u:u*60/(m===c.length-1?Math.min(o,t):t)));return{times:a(n).map((c,u)=>e+(r+u)*t),cut:a,perMinute:i}}function Np(e){let{times:t,cut:n,
perMinute:o}=qi(e,e.pushed);return{times:t,pushed:o(e.pushed),done:o(e.done),failed:o(e.failed),postponed:o(e.postponed),waiting:n(e.waiting),wait_p50:n(e.wait_p50),wait_p95:n(e.wait_p95),run_p50:n(e.
run_p50),run_p95:n(e.run_p95)}}function Rs({history:e,backlog:t=!0}){let{data:n}=e,o=je(()=>n&&Np(n),[n]);if(!n||!o)return l`<div class="plots absent"><${te} of=${e} /></div>`;if(!n.tracked)return l`<${L}>
			<${ee} title="No history">
				Nothing has happened here lately, or it is not among the 200 busiest, which have a history of their own.
			<//>
		<//>`;let s={times:o.times,marks:n.marks,format:nt,tick:Bn},r=[{label:"Pushed",colour:"faint",values:o.pushed},{label:"Completed",colour:"accent",values:o.done,filled:!0},{label:"Failed",colour:"bad",
values:o.failed},...o.postponed.some(Boolean)?[{label:"Postponed",colour:"warn",values:o.postponed}]:[]],a=[{label:"Ready",colour:"accent",values:o.waiting,filled:!0}];return l`<div class="plots">
		<${Ln} key=${r.length} ...${s} title="Jobs a minute" lines=${r} />
		${t&&l`<${Ln} ...${s} title="Ready jobs" lines=${a} />`}
	</div>`}function Ls({history:{data:e}}){let t=je(()=>e&&Np(e),[e]);if(!e?.tracked||!t)return null;let n={times:t.times,marks:e.marks,format:se,tick:se,log:!0},o=(s,r)=>[{label:"p95",colour:"faint",values:r},
{label:"Median",colour:"accent",values:s}];return l`<div class="plots">
		<${Ln} ...${n} title="Wait time" lines=${o(t.wait_p50,t.wait_p95)} />
		<${Ln} ...${n} title="Run time" lines=${o(t.run_p50,t.run_p95)} />
	</div>`}var Di=["concurrency","rate","group_concurrency","group_rate"],Ap=e=>e.endsWith("rate");function Rp(e,t){let n=e[t];return n?typeof n=="string"?n:`${C(n)} at a time${t==="group_concurrency"&&n===1?", \
in order":""}`:"no limit"}function Lp({queue:e}){let{limits:t,configured_limits:n,override_until:o}=e,s=Di.filter(i=>t[i]||n[i]);if(s.length===0&&!o)return null;let r=s.map(i=>[nr(i),l`<div class="limit">
		<b>${Rp(t,i)}</b>
		${t[i]!==n[i]&&l`<span class="muted">in place of ${Rp(n,i)}</span>`}
		${e.waits_for===i&&l`<${ce} tone="accent">Reached<//>`}
	</div>`]);return l`<${L} title="Limits" aside="for the whole cluster">
		<${Zt} rows=${r} />
		${o&&l`<footer>
			<span>The override ends <${ue} at=${o} /></span>
			<${ot} verb="End override" act=${async()=>(await ye("DELETE",ae("queues",e.queue,"limits")),{text:`The configured limits of ${e.queue} apply again.`})} style="small" />
		</footer>`}
	<//>`}function Fp({queue:{queue:e,limits:t,configured_limits:n}}){let o=async r=>{let a=Di.filter(c=>r[c]!=="").map(c=>[c,Ap(c)?r[c].replace(/^0$/,""):Number(r[c])]),i=Number(r.for);return await ye("\
POST",ae("queues",e,"limits"),{for:i,...Object.fromEntries(a)}),`The limits of ${e} are changed for ${Pe(i)}.`},s=Di.map(r=>l`<${Jn} label=${nr(r)}>
		<input name=${r} autocomplete="off" placeholder=${n[r]||"no limit"}
			...${Ap(r)?{}:{type:"number",min:0}}
			defaultValue=${t[r]===n[r]?"":String(t[r]||0)} />
	<//>`);return l`<${po} label="Limit…" of=${e} title="Override the limits of ${e}" verb="Override"
			act=${o}>
		<p>
			An empty field stays as configured, and 0 lifts a limit.
			Write a rate as <code>10/s</code>, <code>5/10s</code> or <code>100/m burst 20</code>.
		</p>
		<div class="fields">${s}</div>
		<${ir} />
	<//>`}function qp({queue:e}){return l`<${po} label="Pause for…" of=${e} title="Pause ${e} for a time" verb="Pause" act=${async n=>(await ye("POST",ae("queues",e,"pause"),{for:Number(n.for)}),`Pause\
d ${e} for ${Pe(Number(n.for))}.`)}>
		<p>What runs now will finish. The queue resumes by itself.</p>
		<${ir} />
	<//>`}function Dp({queue:{paused:e,paused_until:t,held_until:n}}){if(e&&!t)return null;let o=t&&n&&Date.parse(n)>Date.parse(t)?n:t??n;return o&&l`<span class="muted">resumes <${ue} at=${o} /></span>`}var X0=10;function Ml({pending:e,delayed:t,reserved:n,failed:o,completed:s}){return{ready:e,delayed:t,reserved:n,failed:o,completed:s}}function Ip({params:e,overview:t}){let n=[["load","Fullest"],...Gn(
t)?[["wait","Oldest wait"]]:[],["name","A to Z"]],o=n.some(([u])=>u===e.order)?e.order:"load",s=Nt(e),r=B(le("queues",{match:e.match,order:o,limit:it,offset:s||""}),be),a=B("history/queues?range=hour",
ze),{data:i}=r,c=e.match?l`<${ee} title="No queue has such a name">Try a shorter part of it.<//>`:l`<${Ii} />`;return l`<${$e} title="Queues">
			<${Tt} label="Find a queue" value=${e.match} />
			<${En} label="Order" param="order" value=${o} options=${n} />
		<//>
		<${L}>
			${!i&&l`<${te} of=${r} />`}
			${i?.total===0&&c}
			${!!i?.total&&l`
				<${Wi} queues=${i.queues} unserved=${t.unserved} hour=${a.data}
					byWait=${o==="wait"} />
				<${At} from=${s} total=${i.total} />
			`}
		<//>`}function Ii(){return l`<${ee} title="No queues yet">
		Add a <code>[[worker]]</code> with its queues to pogod.toml, or a <code>[queue.NAME]</code> for remote workers.
		Then push a job.
	<//>`}function Cl({queue:e,unserved:t}){if(e.paused)return l`<${ce} tone="warn">Paused<//>`;if(t.includes(e.queue))return l`<${ce} tone="bad">No worker<//>`;if(e.held_until)return l`<${ce} tone="warn">Held<//>`;
let n=e.waits_for;return n&&l`<span class="badge accent" title="Its jobs wait for ${fo(n)}">
		${nl(n)}
	</span>`}var Wp=e=>e.paused||!!e.held_until;function Wi({queues:e,unserved:t,hour:n,brief:o,byWait:s}){let r=new Map(n?.rows.map(h=>[h.queue,h])),a=oi(),i=h=>{let d=a?.(h);return!d||!h.waiting_since||
lt()-E(h.waiting_since)<X0?null:l`<p class="remark muted">Backlog ${si(d)}</p>`},c=(h,d,b)=>({title:h,style:`number w6 ${b}`,cell:w=>l`<${zn} n=${Ml(w)[d]} href=${M("jobs",{queue:w.queue,state:d})}
			label="${h.toLowerCase()} in ${w.queue}" tone=${d==="failed"?"bad":void 0} />`}),u=h=>{let d=r.get(h.queue);return d&&n?.seconds?nt(d.done*60/n.seconds):ie},m=[{title:"Queue",cell:h=>l`<div class="with-badge">
				<a class="row" href=${M("queue",{name:h.queue})}>${h.queue}</a>
				<${Cl} queue=${h} unserved=${t} />
			</div>${i(h)}`},c("Ready","ready",""),!o&&c("Delayed","delayed","medium"),!o&&c(St.reserved,"reserved","medium"),c("Failed","failed",s?"small":""),{title:"Oldest wait",style:`number w7 ${s?"":"smal\
l"}`,cell:h=>h.waiting_since?at(h.waiting_since):l`<span class="faint">${ie}</span>`},!o&&{title:"Completed/min",style:"number w8 large",cell:u},!o&&{title:"Run p95",style:"number w7 large",cell:h=>se(
r.get(h.queue)?.run_p95??null)},!o&&tt()&&{title:"Actions",style:"buttons w7 medium",cell:h=>l`<${Ks} kind="queues" name=${h.queue} paused=${Wp(h)} style="small" />`}];return l`<${ve} label="Queues" columns=${m} rows=${e}
		id=${h=>h.queue} />`}function Bp({params:e,overview:t}){let{name:n=""}=e,o=B(ae("queues",n),be),s=Yn(e),r=As(s,{queue:n}),a=mo({queue:n}),{data:i}=o,c=i&&l`
		<${Cl} queue=${i} unserved=${t.unserved} /><${Dp} queue=${i} />
	`,u=l`<${$e} title=${n} above=${["Queues",M("queues")]} badge=${c}>
		${i&&l`
			<${Ks} kind="queues" name=${n} paused=${Wp(i)} />
			${t.limits&&l`<${qp} queue=${n} /><${Fp} queue=${i} />`}
			<${Zn} range=${s} />
		`}
	<//>`;if(!i)return l`${u}<${te} of=${o} />`;let m=d=>({value:C(Ml(i)[d]),href:M("jobs",{queue:n,state:d})}),h=i.waits_for?/pause|hold/.test(i.waits_for)?"a resume":"a limit":"a process";return l`${u}
		<div class="figures">
			<${Ee} label="Ready" ...${m("ready")} note="wait for ${h}" />
			<${Ee} label="Oldest wait" value=${i.waiting_since?at(i.waiting_since):ie}
				note="of those" />
			<${Ee} label="Delayed" ...${m("delayed")} note="are not due yet" />
			<${Ee} label=${St.reserved} ...${m("reserved")} note="on workers" />
			<${Ee} label="Failed" ...${m("failed")} note="wait for you"
				tone=${i.failed?"bad":void 0} />
			<${Ee} label="Completed" ...${m("completed")} note="are kept" />
		</div>
		${o.problem?.status!==404&&l`<${e_} queue=${i} />`}
		<div class="restraints"><${Lp} queue=${i} /><${od} queue=${i} /></div>
		<${Rs} history=${r} />
		<${Ls} history=${r} />
		<${ho} polled=${a} filter=${{queue:n}} />`}function e_({queue:e}){let t=oi(e.queue);if(!t)return null;let n=t(e);return l`<${G} tone=${n?.outlook==="grows"?"warn":"calm"}>
		The backlog ${n?si(n):e.pending?"has no forecast yet":"is clear"}.
	<//>`}var Pl=e=>({of:e,jobs:[],scanned:0,total:0,cursor:"",requests:0,searching:!0});function Hp(e,t){let n=le("jobs",e),[o,s]=W(Pl(n)),r=de(o),a=de(new AbortController),i=m=>s(r.current=m);async function c(m,h){
a.current.abort();let{signal:d}=a.current=new AbortController;for(let b=m;b.searching;){try{let w=Math.min(h-b.jobs.length,4*it),y=await Cn(le("jobs",{...e,limit:w,cursor:b.cursor??""}),d),k=new Set(b.
jobs.map(x=>x.id)),O=[...b.jobs,...y.jobs.filter(x=>!k.has(x.id))];b={of:n,jobs:O,scanned:b.scanned+y.scanned,total:y.total,reach:y.reach,leftOutNotices:b.leftOutNotices||!!y.dead_letters_left_out,cursor:y.
next_cursor,requests:b.requests+1,searching:y.next_cursor!==null&&O.length<h}}catch(w){b={...r.current,searching:!1,problem:rt(w)}}if(d.aborted)return;i(b)}}Oe(()=>{i(Pl(n));let m=Sa(async(h,d)=>{let{
jobs:b,requests:w,searching:y,cursor:k,problem:O}=r.current,x=w<=1&&!y&&(k===null||b.length>=it||!!O),N=Math.max(b.length,Qs().rows??0,it),T=ds(t.current)||!!t.current?.querySelector(":checked");(d||x&&
!T)&&await c(Pl(n),N)},be*1.5);return()=>{m(),a.current.abort()}},[n]);let u=o.of===n?o:Pl(n);return Ta(u.searching&&u.requests===0),{...u,more(){i({...u,searching:!0,problem:void 0}),Hr({rows:u.jobs.
length+it}),c(r.current,u.jobs.length+it)},stop(){a.current.abort(),i({...r.current,searching:!1})}}}function jp({reach:e}){if(!e)return null;let t=e.queues.flatMap(({queue:r,since:a})=>a?[`${at(a)} i\
n ${r}`]:[]),n=e.queues.filter(({since:r})=>!r).map(({queue:r})=>r),o=e.total-e.queues.length,s=[e.total===0&&"Completed jobs are found only while they are kept.",n.length>0&&`Completed jobs are not k\
ept in ${n.join(", ")}.`,t.length>0&&`Completed jobs reach back ${t.join(", ")}. Older ones may be gone.`,o>0&&`${q(o,"more queue has","more queues have")} dropped some.`];return l`<p class="reach muted">${s.
filter(Boolean).join(" ")}</p>`}var El=["failed","ready","delayed"],Bi=({id:e,state:t,attempts:n})=>`${e} ${t} ${n}`;function Up({of:e,jobs:t,searching:n}){let[o,s]=W(new Set),r=t.filter(c=>El.includes(c.state)),a=r.filter(c=>o.has(
Bi(c))),i=c=>s(new Set(c.map(Bi)));return Oe(()=>i([]),[e]),Oe(()=>{!n&&a.length<o.size&&i(a)}),{offered:r,chosen:a,has:c=>o.has(Bi(c)),choose:i}}function Vp({offered:e,chosen:t,has:n,choose:o}){let s=t.
length>0&&t.length===e.length;return{title:l`<label>
			<span class="unseen">Select all jobs on this page</span>
			<input type="checkbox" checked=${s} indeterminate=${t.length>0&&!s}
				disabled=${e.length===0} onChange=${()=>o(s?[]:e)} />
		</label>`,style:"tick",cell:r=>El.includes(r.state)&&l`<label>
			<input type="checkbox" aria-label="Select job ${r.id}" checked=${n(r)}
				onChange=${()=>o(n(r)?t.filter(a=>a!==r):[...t,r])} />
		</label>`}}var t_={path:"jobs/retry",verb:"Retry",doing:"Retrying",done:"Retried",skipped:"Another job has its unique key, or it has changed meanwhile."},n_={path:"jobs/delete",verb:"Delete",doing:"\
Deleting",done:"Deleted",skipped:"It has changed meanwhile.",warning:"This cannot be undone. The unfinished children of a ready or delayed job are cancelled."};function Jp({selection:{chosen:e,choose:t}}){
if(e.length===0)return null;let n=e.filter(s=>s.state==="failed"),o=(s,r)=>jn(a=>l`
		<${l_} deed=${s} jobs=${r} onEnd=${t} close=${a} />
	`);return l`<div class="selection" role="group" aria-label="Selected jobs">
		<b role="status">${C(e.length)} selected</b>
		<button class="link" onClick=${()=>t([])}>Clear</button>
		<div class="actions">
			${n.length>0&&l`<button class="primary" onClick=${()=>o(t_,n)}>
				Retry ${n.length<e.length?`${C(n.length)} failed`:q(n.length,"job")}
			</button>`}
			<button onClick=${()=>o(n_,e)}>Delete…</button>
		</div>
	</div>`}var o_=[0,401,403,502,503,504];async function s_(e,{queue:t,id:n,state:o}){try{let s=await ye("POST",e.path,{queue:t,id:n,state:o});return s.count>0?{why:""}:{why:s.skipped?e.skipped:`It is n\
o longer among the ${o} jobs.`}}catch(s){let{message:r,status:a}=rt(s);return{why:he(r),givesUp:o_.includes(a)}}}var r_=e=>e.toSorted((t,n)=>t.id.localeCompare(n.id,"en",{numeric:!0}));function l_({deed:e,
jobs:t,onEnd:n,close:o}){let[s,r]=W(e.warning?"asking":"acting"),[{done:a,misses:i},c]=W({done:0,misses:[]}),u=de({halted:!1,closed:!1}).current,m=de(null);async function h(){let y={done:a,misses:i},k=r_(
t);for(let x of k){if(u.halted||u.closed)break;let{why:N,givesUp:T}=await s_(e,x);if(y=N?{...y,misses:[...y.misses,{job:x,why:N}]}:{...y,done:y.done+1},c(y),T)break}n(u.closed?[]:k.slice(y.done+y.misses.
length)),ao();let O=y.done===t.length;if(!O&&!u.closed)return r("ended");u.closed||o(),co({text:`${e.done} ${zp(y.done,t.length)}.`,bad:!O})}Oe(()=>()=>void(u.closed=!0),[]),Oe(()=>{s==="acting"&&(m.current?.
focus(),h())},[s]);let d=q(t.length,"job"),b=t.length-a-i.length,w={asking:`${e.verb} ${d}?`,acting:`${e.doing} ${d}\u2026`,ended:`${e.done} ${zp(a,t.length)}`}[s];return l`<h2 id="question" aria-live="polite">${w}</h2>
		${s==="asking"&&l`<p>${e.warning}</p>`}
		${s==="acting"&&l`<progress aria-label=${e.done} value=${1-b/t.length}></progress>`}
		${i.length>0&&l`<${a_} misses=${i} />`}
		${s==="ended"&&b>0&&l`<p>It ended before the other ${q(b,"job")}.</p>`}
		<div class="actions">
			<button ref=${m} onClick=${s==="acting"?()=>u.halted=!0:o}>
				${{asking:"Cancel",acting:"Stop here",ended:"Close"}[s]}
			</button>
			${s==="asking"&&l`
				<button class="danger" onClick=${()=>r("acting")}>${e.verb} ${d}</button>
			`}
		</div>`}var zp=(e,t)=>e===t?q(t,"job"):`${C(e)} of ${q(t,"job")}`;function a_({misses:e}){return l`<ul class="misses" aria-label="Jobs that were left">
		${e.map(({job:t,why:n})=>l`<li>
			<a href=${Qe(t)}>${t.name&&l`<${ft} name=${t.name} /> `}${t.id}</a>
			<p class="muted">${n}</p>
		</li>`)}
	</ul>`}var i_={q:"Anywhere",id:"Id",name_contains:"Class",name:"Whole class",tag:"Tag",group:"Group",text:"Payload",error:"Error"};function Qp({params:e,overview:t}){let{queue:n,state:o,reason:s,group:r}=e,a=Object.
keys(e).filter(T=>T!=="queue"&&T!=="state"),i=Xf(e,t),{data:c}=B(n?ae("queues",n):"",be),u=n?c?.queue===n&&Ml(c):t.jobs,m=o==="failed"&&!s&&ei(e),h=ei(e)?{...i,state:""}:{queue:n,reason:s},d=mo(m||s?h:
void 0),b=de(null),w=Hp({...i,order:!o&&Gn(t)?"newest":""},b),y=Pn(d.data?.reasons.find(({key:T})=>T===s)?.label??""),k=cl(e,y).filter(({key:T})=>T!=="state"),O=n&&c&&l`<${Cl} queue=${c} unserved=${t.
unserved} />`,x=a.length===0&&u,N=w.jobs.some(T=>T.waits_for==="group_hold");return l`<${$e} title="Jobs" above=${n&&[n,M("queue",{name:n})]} badge=${O}>
			${n&&r&&t.limits&&l`<${ni} queue=${n} group=${r} held=${N} />`}
			<${td} filter=${i} reason=${y} overview=${t} />
		<//>
		<${c_} queue=${n} />
		<${Kf} filter=${e} reloadedAt=${t.reloaded_at} />
		${k.length>0&&l`<div class="chips">
			${k.map(({key:T,label:z,value:F})=>l`<a class="chip" href=${we({[T]:""})} title=${F}>
				<span class="unseen">Remove the filter </span>
				<span class="muted">${z}</span>
				<bdi>${F}</bdi>
				<${zt} name="close" />
			</a>`)}
		</div>`}
		<nav class="tabs" aria-label="States">
			<a href=${we({state:"",reason:""})} aria-current=${!o}>
				All <span>${x&&C(Object.values(x).reduce((T,z)=>T+z))}</span>
			</a>
			${Object.entries(St).map(([T,z])=>l`
				<a aria-current=${T===o} href=${we({state:T,reason:T==="failed"?s:""})}>
					${z} <span>${x&&C(x[T])}</span>
				</a>
			`)}
		</nav>
		${m&&(d.data?.reasons.length??0)>1&&l`
			<${ho} polled=${d} filter=${e} most=${4} />
		`}
		<div ref=${b}><${f_} results=${w} state=${o} narrowed=${a.length>0} /></div>
		${w.leftOutNotices&&w.jobs.length>0&&l`<p class="reach muted"><${Kp} /></p>`}
		<${jp} reach=${w.reach} />`}function Kp(){return l`The totals include the notices with which pogod reports failed jobs, but this list does not.${" "}
		<a href=${we({dead_letter:"1"})}>Show the failure notices</a>`}function c_({queue:e=""}){let[t,n]=W(e),[o,s]=W(!1);Et(()=>n(e),[e]);let r=B(o?le("queues",{match:t.trim(),order:"load",limit:20}):"",ze);
function a(i){i.preventDefault();let{field:c,words:u}=i.target;io(we({queue:t.trim(),...u.value.trim()&&{[c.value]:u.value.trim()}})),u.value=""}return l`<form class="search" role="search" onSubmit=${a}>
		<input type="search" name="words" aria-label="Search jobs"
			placeholder="Id, class, tag, error, or order: 1234" />
		<select name="field" aria-label="Where to search">
			${Object.entries(i_).map(([i,c])=>l`<option value=${i}>${c}</option>`)}
		</select>
		<input list="queues" aria-label="Queue" placeholder="All queues" autocomplete="off" value=${t}
			onInput=${i=>n(i.currentTarget.value)}
			onFocus=${()=>s(!0)} onBlur=${()=>s(!1)} />
		<datalist id="queues">${r.data?.queues.map(i=>l`<option value=${i.queue}></option>`)}</datalist>
		<button>Search</button>
	</form>`}var u_=new Map([["ready","Pushed"],["delayed","Due"],["reserved","Started"],["failed","Failed"],["completed","Ended"]]);function f_({results:e,state:t="",narrowed:n}){let{jobs:o,searching:s,
cursor:r,scanned:a,total:i,requests:c,problem:u}=e,m=Xr(o.some(k=>k.state==="reserved"&&k.progress)),h=Up(e),d=[tt()&&(!t||El.includes(t))&&Vp(h),{title:"Job",cell:k=>l`<${m_} job=${k} withState=${!t} latest=${m(
k)} />`},{title:"Queue",style:"w9 medium",cell:k=>l`<a class="quiet" href=${we({queue:k.queue})}>${k.queue}</a>`},{title:"Attempts",style:"number w6 large muted",cell:k=>l`<span title=${Kr(k)}>${Vu(k)}</span>`},
{title:"Run time",style:"number w7 medium",cell:k=>l`<${Gp} job=${k} />`},{title:u_.get(t)??"When",style:"number w7 muted",cell:k=>l`
				${t&&er(k)?"no time-out":l`<${ue} at=${d_(k,t)} />`}
				<${Gp} job=${k} below />
			`},tt()&&t!=="completed"&&{title:"Actions",style:"buttons w9 small",cell:k=>l`<${al} job=${k} inRow />`}],b=c>0&&r!==null,w=n||e.leftOutNotices&&o.length<it,y=n?`${q(o.length,"job")} found in ${C(a)}\
 of ${C(Math.max(i,a))}`:`${C(o.length)} of ${C(i)}`;return l`<${L}>
		${u&&(rt(u).status===404?l`<${ee} title="No queue has this name">
				Look in <a href=${we({queue:""})}>all queues</a>, or see <a href=${M("queues")}>their names</a>.
			<//>`:l`<${G} tone="bad">${he(u.message)}<//>`)}
		${w&&b&&l`<div class="searching" role="status">
			<span>${s?"Searching\u2026 ":""}${y}</span>
			<progress aria-label="Searched" value=${Math.min(a/(i||1),1)}></progress>
			<button class="small" onClick=${s?e.stop:e.more}>
				${s?"Stop":"Search on"}
			</button>
		</div>`}
		${o.length>0&&l`
			<${ve} label="Jobs" columns=${d} rows=${o} id=${k=>k.id} />
			<${Jp} selection=${h} />
			<footer>
				<span>${b?y:q(o.length,"job")}</span>
				${b&&l`
					<button aria-disabled=${s} onClick=${()=>s||e.more()}>Show more</button>
				`}
			</footer>
		`}
		${c===0&&!u&&l`<div class="loading"></div>`}
		${o.length===0&&r===null&&(e.leftOutNotices?l`<${ee} title="Only failure notices"><${Kp} /><//>`:l`<${$_} state=${t} narrowed=${n} />`)}
	<//>`}function d_(e,t){return e.ended_at??e.reserved_at??(t?e.due_at:e.ready_at)??e.pushed_at}function Gp({job:e,below:t}){let n=je(lt,[e]),o=e.state==="reserved"&&e.reserved_at,s=o?[E(o),n]:e.last_attempt&&
p_(e.last_attempt);if(!s)return!t&&l`<span class="faint">${ie}</span>`;let r=se(s[1]-s[0]);if(!o&&e.step_count>0){let i="Its page has the time of each step";return t?l`<p class="ran" title=${i}>last run<br />${r}</p>`:
l`<span title=${i}>${r}</span><p class="muted">last run</p>`}let a=o?"So far":"Of its last attempt";return t?l`<p class="ran" title=${a}>${o?"for":"ran"} ${r}</p>`:l`<span title=${a}>${r}</span>`}var p_=e=>[
E(e.started_at),E(e.ended_at)];function m_({job:e,withState:t,latest:n}){let o=je(()=>Tf(e.payload,e.tags),[e.payload,e.id]),s=e.waits_for&&e.waits_for!=="pause"&&`Waits for ${fo(e.waits_for)}`,r=je(()=>({
progress:e.progress}),[e]);r.progress=n??r.progress;let a=e.state==="delayed";return l`<div class="with-badge wraps">
			<a class="row" href=${Qe(e)}>${e.name?l`<${ft} name=${e.name} />`:e.id}</a>
			${(t||a||e.stopping||e.stopped)&&l`<${ll} job=${e} />`}
			${e.original_id!==e.id&&l`<${ce}>Retried<//>`}
		</div>
		${e.dead_letter&&l`<p class="muted">pogod's notice of a failed job</p>`}
		${o&&l`<p class="arguments">${o}</p>`}
		${e.progress&&e.state!=="completed"&&l`
			<${Nn} of=${r.progress} running=${e.state==="reserved"} />
		`}
		${e.awaits&&l`<p class="muted"><${lr} awaits=${e.awaits} /></p>`}
		${a&&t&&!er(e)&&l`<p class="muted">
			${e.awaits&&e.awaits.kind!=="sleep"?"Times out":"Due"} <${ue} at=${e.due_at} />
		</p>`}
		${e.children&&l`<${ja} of=${e.children} />`}
		${e.parent&&l`<p class="muted"><${rl} parent=${e.parent} /></p>`}
		${(e.group||s)&&l`<p class="grouped muted">
			${e.group&&l`<a class="tag" href=${we({queue:e.queue,group:e.group})} title=${e.group}>
				<span class="muted">Group </span><bdi>${e.group}</bdi>
			</a>`}
			<span>${s}</span>
		</p>`}
		${e.reason&&e.state!=="completed"&&l`
			<p class="reason ${e.state==="failed"?"bad":"muted"}">${fs(e.reason)}</p>
		`}`}var h_=new Map([["ready",["No job is ready","Each job has found a free process."]],["delayed",["No job is delayed","Jobs show here while they wait for their time, an attempt, a signal or childre\
n."]],["reserved",["No job is running","A job shows here while a worker runs it."]],["failed",["No failed jobs","A job that has used up its attempts is kept here, until you retry or delete it."]],["co\
mpleted",["No completed jobs","A queue's max_completed and retain_completed say how many it keeps."]]]);function $_({state:e,narrowed:t}){if(t)return l`<${ee} title="No job matches">
			${e?l`Remove a filter, or <a href=${we({state:"",reason:""})}>look in all states</a>.`:"Remove a filter."}
		<//>`;let[n,o]=h_.get(e)??["No jobs yet","Push one with pogo_queue_push(), or with pogod queue push."];return l`<${ee} title=${n}>${o}<//>`}function Xp({params:{prefix:e,from:t},overview:n}){return n.locks?l`<${$e} title="Locks"><${Tt} label="Name begins with" param="prefix" value=${e} /><//>
		<${g_} />
		<${b_} prefix=${e} from=${t} />`:l`<${$e} title="Locks" />
			<${L}>
				<${ee} title="The cluster's feature level is too low for locks">
					Locks and values need level 2. It rises once all <a href=${M("cluster")}>nodes</a> run this
					version of pogod, and none has <code>feature_level</code> in its pogod.toml.
				<//>
			<//>`}var Yp=.9;function g_(){let{data:e}=B("kv",be);if(!e)return l`<div class="figures absent"></div>`;let{locks:t,values:n,capacity:o,waiters:s,totals:r}=e,a=Object.entries({locks:t,values:n}).map(
([c,u])=>({name:c,share:Math.max(u.keys/o.keys,u.bytes/o.bytes),note:`${Yt(u.bytes)} of ${Yt(o.bytes)}`})),i=`of at most ${Bn(o.keys)}`;return l`${a.map(({name:c,share:u})=>u>=Yp&&l`<${G} tone="warn">
			<b>The space for ${c} is ${No(u)} full.</b> When it is full, new ones are refused.
		<//>`)}
		<div class="figures">
			<${Ee} label="Locks held" value=${C(t.keys)} note=${i} />
			<${Ee} label="Waiting for a lock" value=${C(s)} note="calls on this node" />
			<${Ee} label="Locks taken" value=${C(r.acquired)}
				note="so far; ${Bn(r.forced)} freed by force" />
			<${Ee} label="Values" value=${C(n.keys)} note=${i} />
			${a.map(({name:c,share:u,note:m})=>l`<${Ee} label="Space used by ${c}"
				value=${No(u)} note=${m} tone=${u>=Yp?"warn":void 0} />`)}
		</div>`}function b_({prefix:e,from:t}){let n=B(le("locks",{prefix:e,cursor:t,limit:it}),be),o=ms();if(!n.data)return l`<${L}><${te} of=${n} /><//>`;let{locks:s,cursor:r,now:a}=n.data,i=[{title:"Lock",
style:"lock",cell:({name:c})=>l`<${y_} name=${c} />`},{title:"Holder",style:"holder",cell:({name:c,origin:u,node:m,owner:h,holder:d})=>l`<${v_} origin=${u} />
				<p class="muted" title="Owner ${h}">on <bdi>${o(m)}</bdi>, owner <bdi>${h}</bdi></p>
				<${k_} state=${d} name=${c} />`},Hi("Held for","w7",({since:c})=>l`
			<time datetime=${c} title="Since ${Se(E(c))}">${at(c)}</time>
		`),Hi("Expires","w9",c=>l`<${x_} lock=${c} at=${a} />`),Hi("Fencing no.","w8 muted",({fence:c})=>l`<span title=${c}>${c}</span>`),tt()&&{title:"Actions",style:"buttons w6",cell:c=>l`<${S_} lock=${c} />`}];
return l`<div class="locks"><${L}>
		${s.length===0?l`<${__} prefix=${e} paged=${!!(t||r)} />`:l`<${ve} label="Locks" columns=${i} rows=${s}
				id=${c=>c.name} />`}
		${(t||r)&&l`<footer>
			<span>In the order of their names</span>
			<div class="actions">
				${t&&l`<a class="button" href=${we({from:""})}>First</a>`}
				${r&&l`<a class="button" href=${we({from:r})}>Next</a>`}
			</div>
		</footer>`}
	<//></div>`}function Hi(e,t,n){return{title:e,style:`number ${t}`,cell:o=>l`<p class="repeated">${e}</p>${n(o)}`}}function __({prefix:e,paged:t}){return t?l`<${ee} title="No lock on this page">They were released, or have expired.<//>`:
e?l`<${ee} title="No lock name begins with that">
			Upper and lower case differ, and Laravel's names begin with the prefix of its cache.
			See <a href=${we({prefix:""})}>all locks</a>.
		<//>`:l`<${ee} title="No lock is held">
		Take one with <code>pogo_lock_acquire()</code>, or with <code>Cache::lock()</code> on one of pogod's cache
		stores. It shows here until it is released or expires.
	<//>`}var em="laravel_unique_job:",w_=[[em,"Unique job"],["laravel-queue-overlap:","Job without overlapping"],["framework/schedule-","Scheduled task"]];function y_({name:e}){let[t,n]=w_.find(([s])=>e.
includes(s))??[];if(!t)return l`<bdi>${Nl(e)}</bdi>`;let o=e.slice(0,e.indexOf(t)+t.length);return l`<bdi><span class="muted">${Nl(o)}</span>${Nl(e.slice(o.length))}</bdi>
		<a class="tag" href=${we({prefix:o,from:""})}>${n}</a>`}function Nl(e){return e.match(/[^:/\\]*[:/\\]*/g)?.map(t=>l`${t}<wbr />`)}function v_({origin:e}){if(!e)return l`<span class="muted">Not recorded</span>`;
let{kind:t,name:n,id:o}=e,s=t==="job"?Qe(e):t==="schedule"&&M("schedule",{name:n}),r=l`<${ft} name=${n||o} />`;return l`<div title=${n}>
		<span class="muted">${t==="api"?"API":t[0].toUpperCase()+t.slice(1)} </span>
		${s?l`<a href=${s}>${r}</a>`:r}
	</div>`}var Zp={running:{text:"Still runs",tone:"good",hint:"What took this lock has not ended."},ended:{text:"Has ended",tone:"warn",hint:"It did not release the lock. That may be intended, as for a\
 unique job that waits."},unknown:{text:"Not known if it runs",tone:"calm",hint:"Its node does not answer, or cannot see it: a page of php-fpm, a remote worker, or an HTTP client."}};function k_({state:e="\
unknown",name:t}){let{text:n,tone:o,hint:s}=Zp[e]??Zp.unknown,r=e==="ended"&&t.includes(em);return l`<p class="holder-state" title=${s}><${ce} tone=${r?"calm":o}>${n}<//></p>`}function x_({lock:{expires_in:e,
tied:t},at:n}){let o=E(n)+(e??0),s=o-lt()<1?"now":`in ${Pe(o-lt())}`;return l`${e!==null&&l`<span title=${Se(o)}>${s}</span>`}
		${e===null&&(t?"with its job":"never")}
		${e!==null&&t&&l`<p class="muted">or with its job</p>`}`}function S_({lock:{name:e,owner:t,fence:n,holder:o}}){let s=async()=>{let a=await ye("POST","locks/force-release",{name:e,fence:n});return a.
ok?{text:"Released the lock."}:a.fence?{text:"The lock has changed hands, and was not released. Look at its new holder.",bad:!0}:{text:"The lock was free already."}},r=l`<b><bdi>${Nl(e)}</bdi></b> is held by <bdi>${t}</bdi>.
		${" "}${o==="ended"?"What took it has ended.":"The holder is not stopped, and is not told."}
		${" "}Others can take the lock at once, so the work that it guards may run twice at the same time.`;return l`<${ot} verb="Release" of=${e} style="small" act=${s} ask=${["Release this lock?",r]} />`}var T_=["pushed","done","failed","wait_p50","wait_p95","run_p50","run_p95"],tm=({name:e,queue:t})=>e?{name:e}:{queue:t,unnamed:1},nm=e=>B(le("history/names",{range:e}),Te*2),om=(e,t)=>t?nt(e.done*60/t):
ie,sm=({done:e,failed:t})=>t?`${nt(Math.round(t*1e3/(e+t))/10)}%`:ie;function rm(e,t){let n=e?.slower?.find(({name:o,queue:s})=>o===t.name&&s===t.queue);return n?`Slower since the reload: from ${se(n.
before)} to ${se(n.after)}`:""}function lm({params:e,overview:t}){let n=Yn(e),o=nm(n),s=T_.find(y=>y===e.order)??"done",r=Nt(e),{rows:a=[],other:i=null,seconds:c=0}=o.data??{},u=new Map(a.map(y=>[y,rm(
o.data,y)])),m=a.filter(y=>ps(y.name||y.queue,e.match)).sort((y,k)=>(k[s]??-1)-(y[s]??-1)),h=!e.order&&!!o.data?.slower;h&&m.sort((y,k)=>+!u.get(y)-+!u.get(k)),i&&!e.match&&m.push(i);let d=(y,k,O)=>({
title:y,order:k,style:`number w7 ${O}`,cell:x=>se(x[k])}),b=[{title:"Job class",cell:y=>y===i?l`<span class="muted">All others</span>`:l`<a class="row"
						href=${M("name",{name:y.name,queue:y.name?"":y.queue,range:e.range})}>
					${y.name?l`<${ft} name=${y.name} />`:l`<span class="muted">Unnamed in </span>${y.queue}`}
				</a>
				${u.get(y)&&l`<p class="remark warn">${u.get(y)}</p>`}`},{title:"Completed",order:"done",style:"number w7",cell:y=>C(y.done)},{title:"A minute",style:"number w6 large",cell:y=>om(y,c)},{title:"Fai\
led",order:"failed",style:"number w6",cell:y=>y===i?C(y.failed):l`<${zn} n=${y.failed} tone="bad" label="failed"
					href=${M("jobs",{state:"failed",...tm(y)})} />`},{title:"Failure rate",style:"number w7 large muted",cell:sm},d("Median wait","wait_p50","large"),d("Wait p95","wait_p95","medium"),d("Median run",
"run_p50","medium"),d("Run p95","run_p95","small")],w=e.match?"No job has had such a class":`No jobs in the last ${n}`;return l`<${$e} title="Job classes">
			<${Tt} label="Find a class" value=${e.match} />
			<${Zn} range=${n} />
		<//>
		${!t.names&&l`<${G} tone="calm">Classes show once all nodes run this version of pogod.<//>`}
		<${L}>
			${!o.data&&l`<${te} of=${o} />`}
			${o.data&&m.length===0&&l`<${ee} title=${w}>
				Push jobs with the option <code>name</code>, and each kind gets a row here.
				Laravel's jobs are named after their class.
			<//>`}
			${m.length>0&&l`
				<${ve} label="Job classes" columns=${b} order=${h?void 0:s}
					rows=${m.slice(r,r+it)}
					id=${y=>`${y.queue} ${y.name}`} />
				<${At} from=${r} total=${m.length} />
			`}
		<//>`}function am({params:e}){let{name:t="",queue:n=""}=e,o=tm(e),s=Yn(e),r=As(s,o),a=mo(o),{data:i}=nm(s),c=i?.rows.find(h=>h.name===t&&(t||h.queue===n)),u=c&&rm(i,c),m=["Job classes",M("names",{range:e.
range})];return l`<${$e} title=${t||`Unnamed in ${n}`} above=${m}>
			<a class="button" href=${M("jobs",o)}>Show its jobs</a>
			<${Zn} range=${s} />
		<//>
		${u&&l`<${G} tone="warn">${u}, in the median.<//>`}
		<div class="figures">
			<${Ee} label="Completed" value=${c?C(c.done):ie}
				note="${c&&i?om(c,i.seconds):0} a minute"
				href=${M("jobs",{state:"completed",...o})} />
			<${Ee} label="Failed" value=${c?C(c.failed):ie}
				note=${c?.failed?`${sm(c)} of those that ended`:`in the last ${s}`}
				tone=${c?.failed?"bad":void 0} href=${M("jobs",{state:"failed",...o})} />
			<${Ee} label="Median wait" value=${se(c?.wait_p50??null)} note="half start sooner" />
			<${Ee} label="Wait p95" value=${se(c?.wait_p95??null)} note="1 in 20 waits longer" />
			<${Ee} label="Median run" value=${se(c?.run_p50??null)} note="half are quicker" />
			<${Ee} label="Run p95" value=${se(c?.run_p95??null)} note="1 in 20 runs longer" />
		</div>
		<${Rs} history=${r} backlog=${!1} />
		<${Ls} history=${r} />
		<${ho} polled=${a} filter=${o} />`}function im(e){return(e?`last backup ${Pe(e.age_seconds)} ago`:"no backup yet").replaceAll(" ","\xA0")}function*cm(e){e?.overdue&&(yield{tone:"warn",href:M("schedules"),text:`The last good backup is ${Pe(
e.age_seconds)} old.`,advice:"See whether its schedule fails, is paused or was removed."})}var O_={piled_up:"Rows pile up",unswept:"Nobody sweeps it"};function um({list:e}){if(!e?.total)return null;let{outboxes:t,total:n}=e;return l`<${L} title=${n===1?"Outbox":"Outboxes"} aside="Jobs that wait in a database">
		<ul class="outboxes">${t.map(o=>l`<${M_} key=${o.name} outbox=${o} />`)}</ul>
		${n>t.length&&l`<footer>
			<span>${C(t.length)} of ${C(n)}. <code>pogod outbox ls</code> lists all.</span>
		</footer>`}
	<//>`}function M_({outbox:e}){let{name:t,waiting:n,refused:o,refusal:s,oldest_age:r,swept_ago:a,stale:i,receipts:c,trouble:u}=e,m=[[i?"Were waiting":"Waiting",a===null?ie:C(n)],["Refused",a===null?ie:
C(o)],["Oldest row",r===null?ie:Pe(r)],["Receipts",C(c)]];return l`<li>
		<div>
			<div class="name">
				<bdi>${t}</bdi>
				${u&&l`<${ce} tone="warn">${O_[u]??u}<//>`}
			</div>
			<p class="muted"><${C_} outbox=${e} /></p>
		</div>
		<dl>${m.map(([h,d])=>l`<div><dt>${h}</dt><dd>${d}</dd></div>`)}</dl>
		${s&&l`<p class="refusal"><span class="muted">Refused:</span> <bdi>${s}</bdi></p>`}
	</li>`}function C_({outbox:{swept_ago:e,stale:t,sweeper:n}}){return e===null?l`<b>Never swept</b>`:t?l`<b>Not swept for ${Pe(e)}</b>, last by <bdi>${n}</bdi>`:l`Swept ${Pe(e)} ago by <bdi>${n}</bdi>`}
function*fm(e){for(let{name:t,problem:n,advice:o}of e?.outboxes??[])n&&(yield{tone:"warn",text:`Outbox ${t}: ${n}.`,advice:he(o)})}var P_=[["reload","Since reload"],["1h","Hour"],["24h","Day"],["168h","Week"]],E_=["failed","requests","p50","p95"],dm=5;function pm({params:e}){let{since:t="1h",route:n=""}=e,o=B(le("pages",{since:t,
route:n}),["reload","1h"].includes(t)?be:ze),{data:s}=o,r=n?["Pages",M("pages",{since:e.since})]:void 0,a=l`<${$e} title=${n||"Pages"} above=${r}>
		${!n&&l`<${Tt} label="Find a route" value=${e.match} />`}
		<${En} label="Time range" options=${P_} param="since" value=${t} />
	<//>`;return s?l`${a}
		${s.missing.map(({node:i,reason:c})=>l`<${G} tone="warn">
			<b>The pages of node ${i} are missing.</b> ${he(c)}
		<//>`)}
		<${bm} sums=${s.total} label="Requests" note="since ${Se(E(s.since))}" />
		<${N_} pages=${s} params=${e} />
		${s.errors.length>0&&l`<${A_} errors=${s.errors.filter(i=>$m(i,e))} />`}
		<${L_} range=${R_(s.since)} route=${n} />
		${s.nodes.length+s.missing.length>1&&l`<${F_} nodes=${s.nodes} />`}`:l`${a}<${te} of=${o} />`}function mm({pages:e}){if(e.requests===0&&e.failed_since_reload===0)return null;let t=e.missing.length>0?
`${q(e.missing.length,"node is","nodes are")} missing`:`in the last ${e.seconds/60} minutes`;return l`<${bm} sums=${e} label="Pages" note=${t} href=${M("pages")} />`}function*hm({seconds:e,requests:t,
failed:n,failing:o,failed_since_reload:s,worst:r,missing:a}){let i=M("pages",{since:"reload"}),c=`in the last ${e/60} minutes`;if(o>0){let u=o<n?C(o):"All";yield{tone:n>=t/20?"bad":"warn",href:i,text:`${C(
n)} of ${q(t,"page")} failed ${c}.`,advice:`${u} of them since the last reload${r?`, most often ${ji(r)}`:""}.`}}else if(s>0){let u=`${q(s,"page has","pages have")} failed since the last reload.`;yield{
tone:"calm",href:i,text:u,advice:`None has ${c}.`}}else if(n>0){let u=`${q(n,"page")} failed ${c}.`;yield{tone:"calm",href:M("pages"),text:u,advice:"None has since the last reload."}}if(a.length>0){let u=`\
The pages of ${q(a.length,"node")} are not counted here.`;yield{tone:"calm",href:M("pages"),text:u,advice:he(a[0].reason)}}}var ji=({method:e,route:t})=>`${e} ${t}`,$m=(e,t)=>ps(ji(e),t.match),gm=({failed:e,
requests:t})=>e?No(e/t):ie;function bm({sums:e,label:t,note:n,href:o}){return l`<div class="figures four">
		<${Ee} label=${t} value=${C(e.requests)} note=${n} href=${o} />
		<${Ee} label="Failed pages" value=${C(e.failed)} tone=${e.failed?"bad":void 0}
			note=${e.failed?`${gm(e)} of them`:"no 5xx"} href=${o} />
		<${Ee} label="Median page time" value=${se(e.p50)} note="half are quicker" href=${o} />
		<${Ee} label="Page time p95" value=${se(e.p95)} note="1 in 20 takes longer" href=${o} />
	</div>`}var _m=[{title:"Requests",order:"requests",style:"number w6 small",cell:e=>C(e.requests)},{title:"Failed",order:"failed",style:"number w6",cell:({failed:e})=>e?l`<b class="bad">${C(e)}</b>`:l`<span class="faint">0</span>`},
{title:"Failure rate",style:"number w7 medium muted",cell:gm},{title:"Median",order:"p50",style:"number w6 medium",cell:e=>se(e.p50)},{title:"p95",order:"p95",style:"number w6",cell:e=>se(e.p95)}];function wm({
route:e}){return l`<a class="row route" href=${we({route:e.route,match:"",from:""})}>
		<span class="muted">${e.method}</span> <bdi>${e.route}</bdi>
	</a>`}function N_({pages:{routes:e,other:t},params:n}){let o=E_.find(i=>i===n.order)??"failed",s=Nt(n),r=e.filter(i=>$m(i,n)).sort((i,c)=>(c[o]??-1)-(i[o]??-1));t&&!n.match&&r.push({...t,method:"",route:"",
guessed:!1});let a=[{title:"Route",cell:i=>i.route?l`<${wm} route=${i} />`:l`<span class="muted">All others</span>`},..._m];return l`<${L}>
		${r.length===0&&l`<${ee} title=${n.match?"No such route":"No pages in this time"}>
			Each request that PHP answers is counted here. Static files and WebSockets are not.
		<//>`}
		${r.length>0&&l`
			<${ve} label="Routes" columns=${a} order=${o} rows=${r.slice(s,s+it)}
				id=${i=>`${i.guessed} ${ji(i)}`} />
			<${At} from=${s} total=${r.length} />
		`}
		${r.some(i=>i.guessed)&&l`<footer>
			<p>Some routes are guessed from paths. A page names its own with <code>pogo_page_route()</code>.</p>
		</footer>`}
	<//>`}function A_({errors:e}){let[t,n]=W(!1),o=de(null),s=de(e);if(ds(o.current)||(s.current=e),e.length===0)return null;let r=e.length>dm&&l`<button class="link" onClick=${()=>n(!t)}>
		${t?"Show fewer":`Show all ${C(e.length)}`}
	</button>`;return l`<${L} title="Latest errors" aside=${r}>
		<ul class="page-errors" ref=${o}>
			${(t?s.current:s.current.slice(0,dm)).map(a=>l`<li>
				<div>
					<${ce} tone="bad">${a.status}${a.status<500&&", cut off"}<//>
					<${wm} route=${a} />
					<span class="muted"><${ue} at=${a.at} /> on <bdi>${a.node}</bdi></span>
				</div>
				<p class=${a.message?"":"muted"}>${a.message||"The page gave no reason."}</p>
			</li>`)}
		</ul>
	<//>`}function R_(e){let t=(lt()-E(e))/3600;return t>24.5?"week":t>1.05?"day":"hour"}function L_({range:e,route:t}){let n=B(le("history/pages",{range:e,route:t}),e==="hour"?Te*2:ze),{data:o}=n,s=je(()=>o&&
qi(o,o.requests),[o]);if(!o||!s)return l`<div class="plots absent"><${te} of=${n} /></div>`;let r={times:s.times,marks:o.marks},a=[{label:"Requests",colour:"accent",values:s.perMinute(o.requests),filled:!0},
{label:"Failed",colour:"bad",values:s.perMinute(o.failed)}],i=[{label:"p95",colour:"faint",values:s.cut(o.p95)},{label:"Median",colour:"accent",values:s.cut(o.p50)}];return l`<div class="plots">
		<${Ln} ...${r} title="Pages a minute" lines=${a} format=${nt} tick=${Bn} />
		<${Ln} ...${r} title="Page time" lines=${i} format=${se} tick=${se} log />
	</div>`}function F_({nodes:e}){let t=[{title:"Node",cell:n=>l`<bdi>${n.node}</bdi>`},{title:"Since",style:"number w8 large muted",cell:n=>l`<${ue} at=${n.since} />`},..._m.map(n=>({...n,order:void 0}))];
return l`<${L} title="By node">
		<${ve} label="Pages by node" columns=${t} rows=${e}
			id=${n=>n.node} />
	<//>`}var Uo=e=>e.remote_workers?.total??0;function ym({params:e,progressOf:t}){let n=Nt(e),o=le("remote-workers",{match:e.match,limit:it,offset:n||""}),s=B(o,be),{data:r}=s;return l`<${L} title="Remote workers" aside=${r&&
`${C(r.running)} of ${C(r.total)} busy`}>
		${!r&&l`<${te} of=${s} />`}
		${r?.incomplete&&l`<${G} tone="warn">
			Workers without a job may be missing: a node has not reported all of them.
		<//>`}
		${r?.total===0&&l`<${ee} title="No remote worker${e.match?" has such a name":""}">
			One is listed while it holds a job, and for 30 seconds after it last asked for one.
		<//>`}
		${!!r?.total&&l`
			<${q_} workers=${r.workers} progressOf=${t} />
			<${At} from=${n} total=${r.total} />
		`}
	<//>`}function q_({workers:e,progressOf:t}){let n=[{title:"Worker and queues",style:"remote-worker",cell:({worker:{name:r,queues:a}})=>l`<bdi>${r}</bdi>
				<p class="muted" title=${a.join(", ")}>${a.join(", ")}</p>`},{title:"Job",cell:r=>l`<${D_} ...${r} progressOf=${t} />`},{title:"Running",style:"number w6 small",cell:({job:r})=>r&&at(r.since)},{title:"\
Times out",style:"number w8 medium",cell:({job:r})=>r&&l`<${ue} at=${r.lease_ends_at} />`},tt()&&{title:"Actions",style:"buttons w7",cell:({worker:r,job:a})=>a&&l`<${tl} job=${a} worker=${r.name} inRow />`}],
o=r=>r.jobs.length?r.jobs.map(a=>({worker:r,job:a})):[{worker:r}],s=({worker:r,job:a})=>`${a?r.jobs.indexOf(a):0} ${r.name}`;return l`<${ve} label="Remote workers" columns=${n} rows=${e.flatMap(o)} id=${s} />`}
function D_({worker:e,job:t,progressOf:n}){if(!t)return l`None<p class="muted">asked <${ue} at=${e.polled_at} /></p>`;let o=t===e.jobs.at(-1)?e.job_count-e.jobs.length:0;return l`<a href=${Qe(t)}>${t.
name?l`<${ft} name=${t.name} />`:t.id}</a>
		<p class="muted">
			of ${t.queue}${t.attempt>1&&`, attempt ${t.attempt}`}
			${o>0&&`, and ${q(o,"more job")}`}
		</p>
		<${Nn} of=${n(t)} running />`}var vm={running:["Running","accent"],ok:["Succeeded","good"],failed:["Failed","bad"],cut_off:["Cut off","bad"],unknown:["Result unknown","calm"]},km=({id:e})=>M("scheduled-task",{id:e});function xm({task:e}){
return e.paused?l`<${ce} tone="warn">Paused<//>`:e.hanging_since?l`<${ce} tone="bad">Hanging<//>`:e.failing_since?l`<${ce} tone="bad">Failing<//>`:e.stayed_out_at&&l`<${ce} tone="bad">Overdue<//>`}function I_({
task:{last_run:e,skipped_at:t}}){if(t&&(!e||e.ended_at&&E(t)>E(e.started_at)))return l`Skipped<p class="muted"><${ue} at=${t} /></p>`;if(!e)return l`<span class="faint">${ie}</span>`;let[n,o]=vm[e.outcome];
return l`<span class=${o}>${n}</span><p class="muted"><${ue} at=${e.started_at} /></p>`}var W_=[{title:"Task",cell:e=>l`<div class="with-badge">
				<a class="row" href=${km(e)}><${ft} name=${e.name} /></a>
				<${xm} task=${e} />
			</div>
			<p class="arguments"><bdi>${e.rule}</bdi></p>
			${e.problem&&l`<p class="arguments"><bdi class="bad">${e.problem}</bdi></p>`}`},{title:"Last run",style:"w8 medium",cell:e=>l`<${I_} task=${e} />`},{title:"Took",style:"number w6 large",cell:({last_run:e})=>e?.
ended_at?se(e.duration_ms/1e3):ie},{title:"Next",style:"number w8",cell:({next_at:e})=>e&&E(e)<=lt()?"due":l`<${ue} at=${e} />`}];function zi({schedule:e,params:t}){let n=Nt({from:t["tasks-from"]??""}),
o={schedule:e,match:t.task,limit:it,offset:n||""},s=B(le("scheduled-tasks",o),Te),r=s.data;if(!s.problem&&!r?.total&&!t.task)return null;let a=l`<${Tt} label="Find a task" param="task" page="tasks-from" value=${t.
task} />`;return l`<${L} title="Scheduled tasks" aside=${a}>
		${!r&&l`<${te} of=${s} />`}
		${r?.total===0&&l`<${ee} title="No scheduled task has such a name" />`}
		${!!r?.total&&l`
			<${ve} label="Scheduled tasks" columns=${W_} rows=${r.tasks}
				id=${i=>i.id} />
			<${At} from=${n} total=${r.total} param="tasks-from" />
		`}
		${r?.full&&l`<footer>
			<span class="warn">pogod lists no more tasks than these. Further ones run, but are not watched.</span>
		</footer>`}
	<//>`}function Sm({params:{id:e=""}}){let t=B(ae("scheduled-tasks",e),be*2);if(!t.data||t.problem?.status===404)return l`<${$e} title="Scheduled task" above=${["Schedules",M("schedules")]} />
			<${te} of=${t} />`;let{task:n,runs:o}=t.data,s=M("schedule",{name:n.schedule}),r=n.schedule.startsWith("remote/"),a=[["What",n.detail&&l`<code><bdi>${n.detail}</bdi></code>`],["Rule",l`<code><bdi>${n.
rule}</bdi></code>`],["Next",n.next_at&&`${Se(E(n.next_at))}, ${Hn(n.next_at)}`],["Schedule",r?n.schedule:l`<a href=${s}>${n.schedule}</a>`],["Runs",C(n.runs)],["Failed",n.failed>0&&C(n.failed)],["Han\
ging since",n.hanging_since&&Se(E(n.hanging_since))],["Failing since",n.failing_since&&Se(E(n.failing_since))],["Last skipped",n.skipped_at&&`${Hn(n.skipped_at)}: ${n.skip_reason}`]],i=o.find(c=>c.error)??
o.find(c=>c.ended_at);return l`<${$e} title=${n.name} above=${["Schedules",M("schedules")]}
			badge=${l`<${xm} task=${n} />`}>
			<${B_} task=${n} />
		<//>
		${n.stayed_out_at&&l`<${G} tone="bad">
			<b>It is overdue: it was due at ${Se(E(n.stayed_out_at))}, and has not run.</b>${" "}
			${r?"Check that its scheduler runs, and reaches pogod.":l`<a href=${s}>The runs of its schedule</a> may show why.`}
		<//>`}
		<div class="job">
			<${L} title="Runs">
				${o.length===0&&l`<${ee} title="It has not run yet">
					Its runs will show here, each with its output.
				<//>`}
				${o.length>0&&l`<ol class="timeline">
					${o.map(c=>l`<${H_} key=${c.started_at} run=${c} open=${c===i} />`)}
				</ol>`}
			<//>
			<div class="stack">
				<${L} title="Details"><${Zt} rows=${a} /><//>
			</div>
		</div>`}function B_({task:e}){return l`<${ot} verb="Forget" act=${async()=>(await ye("DELETE",ae("scheduled-tasks",e.id)),io(M("schedules")),{text:`Forgot ${e.name}.`})} ask=${["Forget the runs of t\
his task?","That ends its notice. The task goes on running, and is listed again without its earlier runs.","Keep them"]} />`}function H_({run:e,open:t}){let[n,o]=vm[e.outcome];return l`<li class="event-${o}">
		<header>
			<h3>${n} <span class="muted">${e.ended_at&&`after ${se(e.duration_ms/1e3)}`}</span></h3>
			<span class="muted">${Se(E(e.started_at))}</span>
		</header>
		<${An} text=${e.error} open=${t} />
		<${_s} text=${e.output} open=${t} />
	</li>`}function j_(e){return e.hanging_since?["hangs",`A run began ${Hn(e.hanging_since)}, and has not ended.`]:e.failing_since?["is failing",e.problem]:["is overdue",`It was due ${Hn(e.stayed_out_at??
"")}.`]}function*Tm(e){let{first:t=[],total:n=0}=e??{};for(let o of t){let[s,r]=j_(o);yield{tone:"warn",href:km(o),text:`The scheduled task \u201C${o.name}\u201D ${s}.`,advice:r}}if(n>t.length){let o=`${q(
n-t.length,"more scheduled task has","more scheduled tasks have")} trouble.`;yield{tone:"warn",href:M("schedules"),text:o}}}var z_=4;function Mm({overview:e}){let t=B("doctor",ze),n=B("notices",ze),[o,s]=W(!1),r=J_(e,n.data?.open??[],t.data?.findings??[]),a=r.filter(({tone:b})=>b!=="calm"),i=Math.min(Math.max(a.length,2),z_),
c=a[0]?.tone??"good",u=a.length?`${q(a.length,"thing needs","things need")} attention`:"All is well",m=q(e.nodes.total,"node"),h=q(e.queues.total,"queue"),d=(o?r:r.slice(0,i)).map(({tone:b,text:w,advice:y,
href:k})=>l`<li class=${b}>
		<p>${k?l`<a href=${k}>${w}</a>`:l`<b>${w}</b>`} <span class="muted">${y}</span></p>
	</li>`);return l`<section class="card health" aria-label="Health">
		<header>
			<h2 class=${c}><${zt} name=${c} />${u}</h2>
			<div class="aside">${m} · ${h} · ${U_(e)} · ${im(e.backup)}</div>
		</header>
		${r.length>0&&l`<ul>${d}</ul>`}
		${r.length>i&&l`<footer>
			<button class="link" onClick=${()=>s(!o)}>
				${o?"Show fewer":V_(a.length-i,r.length-Math.max(a.length,i))}
			</button>
		</footer>`}
	</section>`}function U_(e){let t=q(e.processes.total,"worker process","worker processes");if(Uo(e)===0)return t;let n=q(Uo(e),"remote worker");return e.processes.total>0?`${t} \xB7 ${n}`:n}function V_(e,t){
return`Show ${[e>0&&`${e} more`,t>0&&q(t,"hint")].filter(Boolean).join(", and ")}`}function J_(e,t,n){let o=[...G_(e),...cm(e.backup),...fm(e.outboxes),...Tm(e.troubled_tasks),...Q_(e,t),...K_(e.notes,
n)],s=["bad","warn","calm"];return[...hm(e.pages),...o].sort((r,a)=>s.indexOf(r.tone)-s.indexOf(a.tone))}function*G_({nodes:e,ready:t,reason:n,names:o}){let s=M("cluster");e.leader?t||(yield{tone:"bad",
href:s,text:"This node is not ready.",advice:he(n)}):yield{tone:"bad",href:s,text:"The cluster has no leader.",advice:"Nothing can change until most of its voting nodes are up."};let r=e.leader?"The o\
thers go on without it. Start it again, or replace it.":"Start it again.";for(let a of e.down)yield{tone:"bad",href:s,text:`Node ${a} is down.`,advice:r};for(let a of o?e.silent:[])yield{tone:"warn",href:s,
text:`Node ${a} does not answer.`,advice:"It may hang, or be overloaded."}}function*Q_({unserved:e,schedules:t,queues:n,jobs:o},s){for(let r of e)yield{tone:"warn",href:M("queue",{name:r}),text:`No wo\
rker takes the jobs of ${r}.`,advice:"Add the queue to a [[worker]] and reload the configuration, or start a remote worker for it."};for(let r of t.failing)yield{tone:"warn",href:M("schedule",{name:r}),
text:`The schedule ${r} is failing.`,advice:"Its runs show why."};for(let r of t.paused_names)yield{tone:"warn",href:M("schedule",{name:r}),text:`The schedule ${r} is paused.`,advice:"It starts no run\
 until you resume it."};for(let{kind:r,subject:a,text:i}of s){let c={tone:"warn",text:he(i)};if(r==="wait"&&!e.includes(a)){let u=n.limited.find(({queue:m})=>m===a);yield{...c,href:M(a?"queue":"queues",
{name:a}),advice:u?`Its jobs wait for ${fo(u.waits_for)}, so more processes would not help.`:"Give it more processes or remote workers, or look for slow jobs."}}else if(r==="failures")yield{...c,href:M(
"jobs",{state:"failed",queue:a}),advice:o.failed?"Mend the cause, then retry them.":"None of them is left."};else if(r==="remote_job_silent")yield{...c,href:M("workers"),advice:"Otherwise its job wait\
s for its time-out."};else if(r==="worker_failing")yield{...c,tone:"bad",href:M("workers"),advice:"It is started again after each crash."};else if(r==="schedule_missed"){let u=M(a?"schedule":"schedule\
s",{name:a}),h=(a?t.missed.includes(a):t.missed.length>0)?"Back-fill it, if that work is still needed.":"It goes on with its next run.";yield{...c,href:u,advice:h}}}if(o.failed>0){let r=`${q(o.failed,
"job has","jobs have")} failed.`;yield{tone:"warn",href:M("jobs",{state:"failed"}),text:r,advice:"Look at the reasons, then retry or delete."}}if(n.paused_total===1){let[r]=n.paused;yield{tone:"calm",
href:M("queue",{name:r}),text:`The queue ${r} is paused.`,advice:"Its jobs wait until you resume it."}}else if(n.paused_total>1){let r=n.paused.join(", ")+(n.paused_total>n.paused.length?", \u2026":".");
yield{tone:"calm",href:M("queues"),text:`${q(n.paused_total,"queue")} are paused:`,advice:r}}}var Om=/^(?:member .* cannot be reached|process \d+ is not ready|no worker |\w+ outbox(?:es)? ha)/;function*K_(e,t){
let n=t.filter(o=>o.advice!=="do what the line says");for(let{check:o,level:s,text:r,advice:a}of n)if(!(s==="ok"||/^queues?\b/.test(o)||o==="failed pages"||Om.test(r)))if(o==="node"){let i=r.startsWith(
"daemon ")?M("workers"):void 0;yield{tone:s==="problem"?"bad":"warn",href:i,text:he(r),advice:he(a)}}else{let i=`${o[0].toUpperCase()}${o.slice(1)}:`;yield{tone:s==="problem"?"bad":"calm",text:i,advice:`${r}\
. ${he(a)}`}}for(let o of e.filter(s=>!Om.test(s))){let[,s=o,r=""]=/^(.{12,}?)[:.] (.*)$/s.exec(o)??[];n.some(a=>a.text.startsWith(s)&&a.text!==o)||(yield{tone:"warn",text:he(s),advice:he(r)})}}function Cm({params:e,overview:t}){let n=Yn(e),o=As(n),s=B(n==="hour"?"":"history?range=hour",be*5),r=o.data?.step===10?o.data:s.data,a=Gn(t)?"wait":"load",i=B(`queues?order=${a}&limit=6`,be*2),c=mo({}),
{jobs:u,oldest:m}=t;return l`<${$e} title="Overview"><${Zn} range=${n} /><//>
		<${Mm} overview=${t} />
		<div class="figures">
			<${Ee} label="Pushed" value=${nt(Ol(r,"pushed"))}
				note="jobs a minute" href=${M("names")} />
			<${Ee} label="Completed" value=${nt(Ol(r,"done"))}
				note="jobs a minute" href=${M("jobs",{state:"completed"})} />
			<${Ee} label="Ready" value=${C(u.ready)}
				note="and ${C(u.delayed)} delayed" href=${M("jobs",{state:"ready"})} />
			<${Ee} label="Oldest wait" value=${m?at(m.since):ie}
				note=${m?`in ${m.queue}`:u.ready?"all are paused or parked":"no job waits"}
				href=${m?M("queue",{name:m.queue}):M("queues")} />
			<${Ee} label=${St.reserved} value=${C(u.reserved)}
				note="on ${Y_(t)}" href=${M("workers")} />
			<${Ee} label="Failed" value=${C(u.failed)} tone=${u.failed?"bad":void 0}
				note="${nt(Ol(r,"failed"))} more a minute" href=${M("jobs",{state:"failed"})} />
		</div>
		<${mm} pages=${t.pages} />
		<${um} list=${t.outboxes} />
		<div class="halves">
			<${L} title=${a==="wait"?"Queues, by oldest wait":"Fullest queues"}
					aside=${l`<a href=${M("queues",{order:a})}>All queues</a>`}>
				${!i.data&&l`<${te} of=${i} />`}
				${i.data?.total===0&&l`<${Ii} />`}
				${!!i.data?.total&&l`
					<${Wi} queues=${i.data.queues} unserved=${t.unserved} brief byWait />
				`}
			<//>
			<${ho} polled=${c} />
		</div>
		<${Rs} history=${o} />
		<${Ls} history=${o} />`}function Y_(e){let t=q(e.processes.total,"process","processes"),n=Uo(e);return n===0?t:e.processes.total>0?`${t}, ${C(n)} remote`:q(n,"remote worker")}function Pm({schedule:{name:e,backfill_from:t,missed_reason:n}}){let{data:o}=B(t?ae("schedules",e,"missed"):"",Te),[s,r]=[o?.slots[0],o?.slots.at(-1)];if(!o||!s||!r)return null;let a=q(o.slots.length,
"run"),i=s===r?`of ${Se(E(s))}`:`from ${Se(E(s))} to ${Se(E(r))}`,c=async()=>{let{ids:h}=await ye("POST",le(ae("schedules",e,"backfill-missed"),{from:s,to:r}));return{text:`Pushed ${q(h.length,"job")}\
 of ${e}.`}},u=[`Back-fill ${a} of ${e}?`,`Each run ${i} is pushed now, the oldest first.`,"Cancel"],m=l`<${ot} verb="Back-fill ${a}" act=${c} ask=${u} style="primary" />`;return l`<${L} title="Missed runs" aside=${tt()&&
m}>
		<p class="inside">
			${o.more?"The first ":""}${a} ${i} did not take place: ${n}.${" "}
			<span class="muted">Back-fill only if that work is still needed.</span>
		</p>
	<//>`}var Em=new Map([["ok",["Succeeded","good"]],["failed",["Failed","bad"]],["running",["Running","accent"]],["waiting",["Waiting","calm"]],["stopped",["Stopped","warn"]],["deleted",["Deleted","warn"]]]);
function Nm({cron:e,every:t,at:n,timezone:o}){return t?`every ${t.replace(/(?<=[hm])0[ms]/g,"")}`:e?`${e} (${o})`:`once, at ${n} (${o})`}var Am=e=>!!(e.failing_since||e.refused||e.uncomputable),Ui=e=>Am(
e)||e.troubled_tasks>0;function Rm({schedule:e}){return e.paused?l`<${ce} tone="warn">Paused<//>`:Am(e)?l`<${ce} tone="bad">Failing<//>`:Ui(e)&&l`<${ce} tone="bad">${q(e.troubled_tasks,"task")} in trouble<//>`}
function Lm({schedule:{name:e,queue:t,paused:n},style:o}){return l`<${ot} verb="Run now" of=${e} act=${async()=>{let{id:r}=await ye("POST",ae("schedules",e,"run"));return{text:`Pushed the job of ${e}.`,
href:Qe({queue:t,id:r})}}} style=${o??"primary"} />
		<${Ks} kind="schedules" name=${e} paused=${n} style=${o} />`}function Fm({upcoming:e,name:t}){let n=e?.schedules.find(r=>r.name===t);if(!e||!n)return null;let o=`${n.more?"At least ":""}${q(n.count,
"run")} in the next 24 hours`,s=[...n.quarters].map((r,a)=>r==="1"?`M${a} 0h1v1h-1z`:"").join("");return l`<svg class="day" viewBox="0 0 96 1" preserveAspectRatio="none" role="img" aria-label=${o}>
		<title>${o}</title>
		<path d=${s} />
	</svg>`}function qm({upcoming:e}){let t=e?[32,64].map(n=>`${Gs(e.from+n*e.step)} ${Br()}`):[];return l`<span class="hours">${["Now",...t,"+24 h"].map(n=>l`<span>${n}</span>`)}</span>`}function Dm({params:e}){
let t=B("schedules",Te),n=B("schedules/upcoming",ze*4),o=Nt(e),s=(t.data?.schedules??[]).filter(c=>ps(c.name,e.match)).sort((c,u)=>Number(Ui(u)||u.paused)-Number(Ui(c)||c.paused)),a=[{title:"Schedule",
cell:c=>l`<div class="with-badge">
					<a class="row" href=${M("schedule",{name:c.name})}>${c.name}</a>
					<${Rm} schedule=${c} />
				</div>
				<p class="arguments">${Nm(c)}</p>`},{title:"Last run",style:"w8 large",cell:({last_run:c})=>{let[u,m]=Em.get(c?.outcome??"")??[ie,"faint"];return l`<span class=${m}>${u}</span>
			${c&&l`<p class="muted"><${ue} at=${c.ended_at} /></p>`}`}},{title:"Next",style:"number w8",cell:c=>l`<${ue} at=${c.next_at} />`},{title:l`<${qm} upcoming=${n.data} />`,style:"quarter medium",cell:c=>l`<${Fm} upcoming=${n.
data} name=${c.name} />`},tt()&&{title:"Actions",style:"buttons w11 medium",cell:c=>l`<${Lm} schedule=${c} style="small" />`}],i=e.match?l`<${ee} title="No schedule has such a name">Try a shorter part of it.<//>`:
l`<${ee} title="No schedules yet">
			Add a <code>[[schedule]]</code> to pogod.toml, and run <code>pogod config reload</code>.
		<//>`;return l`<${$e} title="Schedules"><${Tt} label="Find a schedule" value=${e.match} /><//>
		<${L}>
			${!t.data&&l`<${te} of=${t} />`}
			${t.data&&s.length===0&&i}
			${s.length>0&&l`
				<${ve} label="Schedules" columns=${a} rows=${s.slice(o,o+it)}
					id=${c=>c.name} />
				<${At} from=${o} total=${s.length} />
			`}
		<//>
		<${zi} params=${e} />`}function Im({params:e}){let{name:t=""}=e,n=B("schedules",Te),o=B(ae("schedules",t,"history"),be*2),s=B(`${ae("schedules",t,"next")}?limit=5`,Te),r=B("schedules/upcoming",ze*4),
a=ms(),i=n.data?.schedules.find(b=>b.name===t),c=i&&l`<${Rm} schedule=${i} />`,u=l`<${$e} title=${t} above=${["Schedules",M("schedules")]} badge=${c}>
		${i&&l`<${Lm} schedule=${i} />`}
	<//>`;if(!i)return l`${u}<${te} of=${n.data?o:n} />`;let m=o.data?.runs,h=[["Rule",l`<code>${Nm(i)}</code>`],["Queue",l`<a href=${M("jobs",{queue:i.queue})}>${i.queue}</a>`],["Runs so far",C(i.fired)],
["Failed",i.failed>0&&C(i.failed)],["Failing since",i.failing_since&&Se(E(i.failing_since))],["Skipped",i.skipped>0&&`${C(i.skipped)}, because a run was not over`],["Missed",i.last_missed_at&&`${C(i.missed)}\
, the last ${Hn(i.last_missed_at)}: ${i.missed_reason}`]],d=s.data?.next.map(b=>[Se(E(b)),l`<${ue} at=${b} />`])??[];return l`${u}
		${(i.refused||i.uncomputable)&&l`<${G} tone="bad">${he(i.refused||i.uncomputable)}<//>`}
		${i.paused&&l`<${G} tone="warn"><b>This schedule is paused.</b> It starts no run.<//>`}
		<${Pm} schedule=${i} />
		${i.tasks>0&&l`<${zi} schedule=${t} params=${e} />`}
		<div class="job">
			<${L} title="Runs">
				${!m&&l`<${te} of=${o} />`}
				${m?.length===0&&l`<${ee} title="It has not run yet">
					Its runs will show here, each with its output.
				<//>`}
				${!!m?.length&&l`<ol class="timeline">
					${m.map((b,w)=>l`
						<${Z_} key=${b.job} run=${b} queue=${i.queue} nameOf=${a} open=${w===0} />
					`)}
				</ol>`}
			<//>
			<div class="stack">
				<${L} title="Details"><${Zt} rows=${h} /><//>
				<${L} title="The next 24 hours">
					<div class="inside">
						<${Fm} upcoming=${r.data} name=${t} />
						<${qm} upcoming=${r.data} />
					</div>
					<${Zt} rows=${d} />
					${s.data?.next.length===0&&l`<${ee} title="No further run">
						${i.paused&&"Resume the schedule, and it runs again."}
					<//>`}
				<//>
			</div>
		</div>`}function Z_({run:e,queue:t,open:n,nameOf:o}){let[s,r]=Em.get(e.outcome)??[e.outcome,"calm"],a=e.started_at??e.slot,i=[e.ended_at&&`after ${se(e.duration_ms/1e3)}`,e.node&&`on ${o(e.node)}`,e.
attempts>1&&`at attempt ${e.attempts}`];return l`<li class="event-${r}">
		<header>
			<h3>
				<a class="row" href=${Qe({queue:t,id:e.job})}>${s}</a>${" "}
				<span class="muted">${i.filter(Boolean).join(" ")}</span>
			</h3>
			${a&&l`<span class="muted">${Se(E(a))}</span>`}
		</header>
		${e.outcome!=="ok"&&l`<${An} text=${e.reason||e.cut_off} open=${n} />`}
		<${_s} text=${e.output} open=${n} />
	</li>`}var Vi=`pogod wanted ${location.pathname}`,X_=10*6e4;function ew(e){Ro(t=>t.setItem(Vi,`${Date.now()} ${e}`))}function tw(){let[,e,t=""]=/^(\d+) (.*)$/.exec(Ro(n=>n.getItem(Vi))??"")??[];return Ro(n=>n.
removeItem(Vi)),Date.now()-Number(e)<X_?t:""}function Wm({address:{view:e,params:t},onDone:n}){let[o,s]=W({busy:!1,refusal:""});async function r(i){s({busy:!0,refusal:""});try{await nu(i),await n();let c=tw();
e==="sign-in"&&Eo(t.view?`#/${t.view}`:c||M(""))}catch(c){s({busy:!1,refusal:he(rt(c).message)})}}Oe(()=>{e!=="sign-in"&&ew(M(e,t))},[e,t]),Oe(()=>{e!=="sign-in"||!t.code||(Eo(M("sign-in",{view:t.view})),
r({code:t.code}))},[t.code]);function a(i){i.preventDefault();let c=new FormData(i.target).get("token");o.busy||r({token:String(c).trim()})}return l`<main class="alone" aria-busy=${o.busy}>
		<img src=${Ma} alt="" width="36" height="36" />
		<${$e} title="Sign in to pogod" />
		<div role="alert">${o.refusal&&l`<${G} tone="bad">${o.refusal}<//>`}</div>
		${Ge.tokens&&l`<form onSubmit=${a}>
			<label for="token">Token</label>
			<input id="token" name="token" type="password" autocomplete="current-password" placeholder="pogod_…"
				required autofocus />
			<button class="primary" aria-disabled=${o.busy}>Sign in</button>
		</form>`}
		<p class="muted">
			${Ge.tokens?"Or run ":"Run "}<code>pogod dashboard</code> on the node's machine.
			It prints a link that works once.
		</p>
		${!Ge.tokens&&l`<p class="muted">
			For a lasting way in, make a token with <code>pogod admin token</code>.
		</p>`}
		${Wr()&&!o.busy&&l`<p><a href=${M("")}>Go on as ${Ge.name}</a></p>`}
	</main>`}var Xn=(...e)=>Object.fromEntries(e.map(t=>[t,null]));function nw({view:e,params:t}){return new Map([["pages",Xn("since","route","match","order","from")],["jobs",Zf],["queues",Xn("match","order","from")],
["names",Xn("match","order","from","range")],["name",Xn(t.name?"name":"queue","range")],["batches",Xn("match","from")],["schedules",Xn("match","from","task","tasks-from")],["workers",Xn("match","from",
"supervisors-from","range")],["locks",Xn("prefix","from")],["channels",Xn("app","match")]]).get(e)}function ow(e){let t=nw(e);if(!t)return;let n=new URLSearchParams(/\?(.*)$/.exec(location.hash)?.[1]);
for(let[o,s]of Object.entries(e.params)){if(!Object.hasOwn(t,o))return{name:o,why:`is none of ${Object.keys(t).join(", ")}`};if(n.getAll(o).length>1)return{name:o,why:"is given more than once"};if(s===
"")return{name:o,why:"is empty"};let r=t[o];if(r&&!r.includes(s))return{name:o,why:`must be ${r.join(" or ")}`}}}function Bm({address:e,children:t}){let n=ow(e);return n?l`<${$e} title="Not understood" />
		<${L}><${ee} title="This address has a filter that is not understood">
			<code><bdi>${n.name}</bdi></code> ${n.why}. Mend the address,${" "}
			<a href=${we({[n.name]:""})}>leave this filter out</a>, or${" "}
			<a href=${M("")}>begin at the overview</a>.
		<//><//>`:t}var Ji=12;function Al({queues:e}){return l`${e.slice(0,Ji).map(t=>l`<a class="tag" href=${M("queue",{name:t})}>${t}</a>`)}
		${e.length>Ji&&l`<span class="muted">and ${q(e.length-Ji,"more queue")}</span>`}`}var sw=[{title:"Daemon",cell:({name:e})=>l`<bdi title=${e}>${e}</bdi>`},{title:"Last exit",style:"medium muted",cell:e=>e.last_exit?zm(e):ie},{title:"State",style:"w7",cell:lw},{title:"Process",style:"\
number w6 small muted",cell:({pid:e})=>e||ie},{title:"Up",style:"number w6 small",cell:({started_at:e})=>e?at(e):ie},{title:"Restarts",style:"number w6",cell:({restarts:e})=>C(e)}];function Hm({daemons:e=[]}){
return e.length>0&&l`<${L}>
		<${ve} label="Daemons" columns=${sw} rows=${e}
			id=${t=>t.name} />
	<//>`}function jm({nodes:e}){return e.flatMap(t=>{let n=e.length>1?` on ${Un(t)}`:"";return(t.report?.daemons?.filter(s=>s.failing)??[]).map(s=>l`
			<${rw} key="${t.id} ${s.name}" daemon=${s} where=${n} />
		`)})}function rw({daemon:e,where:t}){let{name:n,last_output:o}=e;return l`<${L}>
		<${G} tone="bad"><b>Daemon <bdi>${n}</bdi> keeps failing${t}.</b> Last exit ${zm(e)}<//>
		${o&&l`<${Ao} label="Last output of ${n}${t}">${o}<//>`}
	<//>`}function lw({state:e,failing:t}){return t?l`<${ce} tone="bad">Failing<//>`:e==="running"?l`<${ce} tone="good">Running<//>`:l`<${ce} tone="warn">${e==="stopping"?"Stopping":"Waiting"}<//>`}function zm({
last_exit:e,last_exit_at:t}){return l`<${ue} at=${t} />: ${e}`}var Fs=e=>e.max_processes>e.processes;function Um(e){return e?[...e.workers.map(t=>({...t,host:`worker/${t.name}`,title:`Worker ${t.name}`})),{...e.web,host:"pages",title:"Pages"},...e.pools.map(t=>({
...t,host:`pool/${t.name}`,title:`Pool ${t.name}`}))].filter(Fs):[]}function Vm({scaling:e,range:t}){let n=B(le("history/processes",{range:t}),t==="hour"?Te*2:ze),{data:o}=n;return o?l`<div class="plots">
		${e.map(s=>l`<${aw} key=${s.host} of=${s} history=${o} />`)}
	</div>`:l`<div class="plots absent"><${te} of=${n} /></div>`}function aw({of:{host:e,title:t,processes:n,max_processes:o},history:s}){let r=je(()=>{let i=s.hosts.find(({name:h})=>h===e);if(!i)return;
let c=Fi(i.processes,i.processes.length),u=i.processes.map((h,d)=>s.from+d*s.step).slice(c),m=[{label:"Processes",colour:"accent",values:i.processes.slice(c),filled:!0},{label:"Busy",colour:"good",values:i.
busy.slice(c)},{label:"Least",colour:"faint",values:u.map(()=>n),dashed:!0},{label:"Most",colour:"faint",values:u.map(()=>o),dashed:!0}];return{times:u,lines:m}},[s,n,o]),a=i=>Number.isInteger(i)?String(
i):"";return r&&l`<${Ln} ...${r} title=${t} marks=${s.marks} format=${nt} tick=${a} />`}function Jm({heard_at:e,free_jobs_after:t}){if(!t)return"Its jobs wait until they time out, unless you free them.";let n=E(e)+t-lt();return n>0?`Its jobs are freed in ${Pe(Math.ceil(n))} at the earlie\
st.`:`Its jobs are freed after ${Pe(t)} of silence.`}function Gm({running:e,processes:t,max_processes:n}){let o=q(e.length,"process","processes");return n>t?`${o}, of ${t} to ${n}`:e.length===t?o:`${o}\
, of ${t}`}function Gi({crashes:e,last_exit:t}){return`${q(e,"crash","crashes")}, ${e===1?"by":"the last by"} ${t}.`}var iw=new Map([["memory","memory is short"],["failures","its processes keep crashi\
ng"]]),Qm=e=>`Jobs wait, but no process is added: ${iw.get(e)??e}.`;function Km({stopping:e,job:t},{silent:n}){return n?"Unknown":e?"Stopping":t?"Running":"Idle"}function Rl({silent:e,commands:t}){return e?
"Silent":t.some(({failing:n})=>n)?"Failing":t.some(({held:n})=>n==="memory")?"Short of memory":void 0}var Ll="supervisors-from",Ki=20,cw=1e3,Qi=5,[uw,fw]=[3,50];function Ym(e){let t=Nt({from:e[Ll]}),[n,o]=W(!1),s=le("supervisors",{match:e.match,limit:Ki,offset:t||""}),r=B(n?"":s,be),a=de(!1);return a.
current||=!!r.data?.total,r.problem?.status===404&&!a.current&&o(!0),{polled:r,from:t,seen:a.current}}function Zm({polled:e,from:t,seen:n,params:o,progressOf:s}){let{data:r,problem:a}=e;if(!r)return n&&
a&&l`<${L} title="Supervisors"><${te} of=${e} /><//>`;if(r.total===0)return null;let i=r.total<=uw&&r.supervisors.flatMap(Xm).length<=fw;return l`<${L} title="Supervisors" aside=${C(r.total)}>
		${r.total>Ki&&l`<${dw} match=${o.match} />`}
		${r.supervisors.map(c=>l`
			<${pw} key=${c.name} of=${c} open=${i}
				isAlone=${r.total===1} progressOf=${s} />
		`)}
		<${At} from=${t} total=${r.total} param=${Ll} size=${Ki} />
	<//>`}var Xm=({commands:e})=>e.flatMap(({running:t})=>t);function dw({match:e}){let{data:t}=B(le("supervisors",{match:e,limit:cw}),ze),n=t?.supervisors.filter(Rl)??[];return n.length>0&&l`<${G} tone="warn">
		<b>${q(n.length,"supervisor needs","supervisors need")} attention.</b>
		${n.slice(0,Qi).map(o=>l`<p>
			${Rl(o)}:${" "}
			<a href=${M("workers",{match:o.name})}><bdi>${o.name}</bdi></a>
		</p>`)}
		${n.length>Qi&&l`<p>And ${C(n.length-Qi)} more.</p>`}
	<//>`}function pw({of:e,open:t,isAlone:n,progressOf:o}){let[s,r]=W(t);Oe(()=>{n&&r(!0)},[n]);let{name:a,silent:i,commands:c}=e,u=Xm(e),m=Rl(e);return l`<details class="supervisor" open=${s} onToggle=${({
currentTarget:d})=>r(d.open)}>
		<summary>
			<span class="aside">${u.filter(({job:d})=>d).length} of ${u.length} busy</span>
			<b><bdi>${a}</bdi></b>${" "}
			${m&&l`<${ce} tone=${m==="Short of memory"?"warn":"bad"}>${m}<//>`}
		</summary>
		${s&&l`
			${i&&l`<${G} tone="bad">
				<b>No node has heard of it for ${at(e.heard_at)}.</b> ${Jm(e)}
			<//>`}
			${c.length===0&&l`<p class="inside muted">
				It is known only from its jobs, which are among those of the remote workers.
			</p>`}
			${c.map(d=>l`
				<${mw} key=${d.name} command=${d} supervisor=${e} progressOf=${o} />
			`)}
		`}
	</details>`}function mw(e){let{name:t,queues:n,held:o,failing:s,crashes:r,running:a}=e.command;return l`<div class="command">
		<header>
			<h3><bdi>${t}</bdi></h3>
			<div class="tags"><${Al} queues=${n} /></div>
			<span class="aside">${Gm(e.command)}</span>
		</header>
		${s&&l`<${G} tone="bad">
			<b>It keeps crashing.</b> ${Gi(e.command)} The supervisor’s log says why.
		<//>`}
		${o&&l`<${G} tone="warn">${Qm(o)}<//>`}
		${!s&&r>0&&l`<p class="inside muted">${Gi(e.command)}</p>`}
		${a.length>0&&l`<${hw} ...${e} />`}
	</div>`}function hw({command:e,supervisor:t,progressOf:n}){let o=[{title:"Process",style:"w7 muted",cell:({name:s,pid:r,started_at:a})=>l`<span title=${s}>${r}</span><p>up ${at(a)}</p>`},{title:"Stat\
e",style:"w6",cell:s=>Km(s,t)},{title:"Job",cell:s=>l`<${$w} process=${s} progressOf=${n} />`},{title:"Running",style:"number w7 small",cell:({job:s})=>s&&at(s.since)}];return l`<${ve} label="Processes of ${e.
name} under ${t.name}" columns=${o}
		rows=${e.running} id=${s=>s.name} />`}function $w({process:{job:e,job_count:t},progressOf:n}){return e&&l`<a href=${Qe(e)}>${e.name?l`<${ft} name=${e.name} />`:e.id}</a>
		<p class="muted">
			of ${e.queue}${e.attempt>1&&`, attempt ${e.attempt}`}
			${t>1&&`, and ${q(t-1,"more job")}`}
		</p>
		<${Nn} of=${n(e)} running />`}function nh({params:e,overview:t}){let n=B("nodes",be),o=n.data?.nodes,s=Um(o?.find(m=>m.self)?.report),r=Xr(t.jobs.reserved>0),a=Yn(e),i=Ym(e),c=Uo(t)>0||i.seen||!!e.match,u=c?o?.filter(m=>!gw(m)):o;
return l`<${$e} title="Workers">
			${c&&l`
				<${Tt} label="Find a remote worker" page=${["from",Ll]} value=${e.match} />
			`}
			${s.length>0&&l`<${Zn} range=${a} />`}
		<//>
		${o&&l`<${jm} nodes=${o} />`}
		<${Zm} ...${i} params=${e} progressOf=${r} />
		${c&&l`<${ym} params=${e} progressOf=${r} />`}
		${!o&&l`<${te} of=${n} />`}
		${u?.map(m=>l`
			${t.nodes.total>1&&l`<h2 class="part">${Un(m)}</h2>`}
			${m.self&&s.length>0&&l`<${Vm} scaling=${s} range=${a} />`}
			<${bw} key=${m.id} node=${m} withRemote=${c} progressOf=${r} />
		`)}`}var gw=({report:e})=>!!e&&!e.web.mode&&!e.daemons&&e.workers.length+e.pools.length===0;function bw({node:e,withRemote:t,progressOf:n}){let{report:o}=e;if(!o)return l`<${G} tone=${e.up?"warn":"b\
ad"}>
			${e.up?he(e.error):`Node ${Un(e)} is down.`}
		<//>`;let s=o.workers.filter(c=>c.processes>0),r=s.filter(eh),a=s.filter(c=>!eh(c)),i=o.workers.filter(c=>c.processes===0).flatMap(c=>c.list);return l`
		${r.length===0&&!t&&l`<${L}>
			<${ee} title="No workers here">
				${o.web.mode?l`Add a <code>[[worker]]</code> with a script and its queues to pogod.toml,
						and run <code>pogod config reload</code>. Or start a remote worker.`:l`Start a remote worker, with <code>POGOD_URL</code> and <code>POGOD_TOKEN</code>.`}
			<//>
		<//>`}
		<${th} workers=${r} progressOf=${n} />
		<${kw} report=${o} />
		<${th} workers=${a} progressOf=${n} />
		<${Hm} daemons=${o.daemons} />
		${i.length>0&&l`<${L} title="Runs of schedules, and other processes">
			<${oh} label="Other processes" list=${i} progressOf=${n} />
		<//>`}
	`}var eh=({kind:e,sweeper:t})=>e!=="schedule"&&!t;function th({workers:e,progressOf:t}){return l`<div class="workers">
		${e.map(n=>l`<${ww} key=${n.name} worker=${n} progressOf=${t} />`)}
	</div>`}var _w=new Map([["waiting","Free"],["starting","Starting"],["draining","Stopping"],["running","Busy"]]);function oh({label:e,list:t,progressOf:n}){return l`<${ve} label=${e} columns=${[{title:"\
Process",style:"w6 muted",cell:({pid:r})=>r||ie},{title:"Job",style:"work",cell:({job:r,state:a})=>r?l`<div class="with-badge">
					<a class="row" href=${Qe(r)}>
						${r.name?l`<${ft} name=${r.name} />`:`${r.id} of ${r.queue}`}
					</a>
					${r.attempt>1&&l`<${ce} tone="warn">Attempt ${r.attempt}<//>`}
				</div>
				<${Nn} of=${n(r)} running />`:l`<span class="muted">${_w.get(a)??a}</span>`},{title:"Running",style:"number w6",cell:({job:r})=>r&&at(r.since)},{title:"Stack",style:"buttons to-stack",cell:({job:r})=>r&&
l`<a aria-label="Stack of job ${r.id}"
				href=${M("job",{queue:r.queue,id:r.id,stack:"1"})}>Stack</a>`}]} rows=${t} id=${r=>`${r.pid} ${t.indexOf(r)}`} />`}function ww({worker:e,progressOf:t}){let n=e.schedule?`Schedule ${e.schedule}`:e.
name,o=l`${n} ${e.stalled&&l`<${ce} tone="bad">Stalled<//>`}`,s=Math.max(e.processes,e.list.length),r=Fs(e)?` \xB7 ${sh(e)} processes`:"";return l`<${L} title=${o} aside="${e.running} of ${s} busy${r}">
		<div class="tags inside"><${yw} worker=${e} /></div>
		<${oh} label="Processes of ${e.name}" list=${e.list} progressOf=${t} />
		${e.last_error&&l`
			<footer class=${e.stalled?"stalled":"last-error"} title=${e.last_error}>
				<p>Last error <${ue} at=${e.last_error_at} />: ${Pn(e.last_error)}</p>
			</footer>
		`}
	<//>`}function yw({worker:{schedule:e,sweeper:t,queues:n}}){return t?l`<span class="muted">It sweeps the outbox, and takes no job.</span>`:e?l`<a class="tag" href=${M("schedule",{name:e})}>Its runs</a>`:
l`<${Al} queues=${n} />`}var sh=e=>Fs(e)?`${e.processes} to ${e.max_processes}`:`${e.processes}`,vw=e=>Fs(e)?e.current_processes:e.processes;function kw({report:{web:e,pools:t}}){let n={...e,name:`Pag\
es, in ${e.mode} mode`,running:e.busy,queued:e.waiting,done:e.requests,failed:e.failures??null},o=[...e.mode?[n]:[],...t.map(r=>({...r,name:`Pool ${r.name}`}))],s=[{title:"Pages and pools",cell:r=>r.name},
{title:"Busy",style:"number w6",cell:r=>`${r.running} of ${vw(r)}`},o.some(Fs)&&{title:"Processes",style:"number w7 small",cell:sh},{title:"Waiting",style:"number w6",cell:r=>C(r.queued)},{title:"Serv\
ed",style:"number w8 small",cell:r=>C(r.done)},{title:"Failed",style:"number w6 small",cell:({failed:r})=>r===null?ie:C(r)}];return o.length>0&&l`<${L}>
		<${ve} label="Pages and pools" columns=${s} rows=${o}
			id=${r=>r.name} />
	<//>`}var xw=new Map([["",[Cm,""]],["pages",[pm,"pages","route"]],["queues",[Ip,"queues"]],["queue",[Bp,"queues","name"]],["jobs",[Qp,"jobs"]],["job",[Wf,"jobs","queue","id","step"]],["names",[lm,"names"]],
["name",[am,"names","name","queue"]],["batches",[wu,"batches"]],["schedules",[Dm,"schedules"]],["schedule",[Im,"schedules","name"]],["scheduled-task",[Sm,"schedules","id"]],["locks",[Xp,"locks"]],["wo\
rkers",[nh,"workers"]],["channels",[ku,"channels"]],["cluster",[yu,"cluster"]]]);function Sw(){let e=su(),[t,n]=W({}),o=de(!1);async function s(){if(!o.current){o.current=!0;try{n({data:await wa()})}catch(r){
let a=rt(r);n(i=>({data:[401,403].includes(a.status)?void 0:i.data,problem:a})),setTimeout(s,Te)}o.current=!1}}return Oe(()=>{s(),Po.addEventListener("refused",s),addEventListener("storage",s)},[]),t.
data?!Wr()||e.view==="sign-in"?l`<${Wm} address=${e} onDone=${s} />`:l`<${Tw} address=${e} onSignOut=${s} />`:l`<main class="alone" aria-busy=${!t.problem}><${te} of=${t} /></main>`}function Tw({address:e,
onSignOut:t}){let{view:n,params:o}=e,s=B("overview",be),{data:r,problem:a}=s;Oe(()=>r&&lu(r.at),[r]),cu(),Mw();let[i,c,...u]=xw.get(n)??[Cw,"none"],m=JSON.stringify([n,u.map(w=>o[w])]),h=iu(e,m),d=r&&
!a&&!r.nodes.leader&&n!==""&&n!=="cluster",b=r?l`<${Ow} key=${m}>
			<${Bm} address=${{view:n,params:o}}><${i} params=${o} overview=${r} /><//>
		<//>`:l`<${te} of=${s} />`;return l`<button class="skip" onClick=${()=>h.current?.focus()}>Skip to the content</button>
		<${$u} entry=${c} overview=${r} away=${!!a} onSignOut=${t} />
		<main ref=${h} tabindex="-1">
			<div role="alert">
				${r&&a&&l`<${G} tone="bad">
					<b>${he(a.message)}</b> What you see may be old. This page keeps trying.
				<//>`}
				${d&&l`<${G} tone="bad">
					<b>The cluster has no leader.</b> Nothing can change, and what you see may be old.
				<//>`}
			</div>
			${b}
		</main>
		<${mu} />`}function Ow({children:e}){let[t]=Zc(n=>reportError(n));return t?l`<${G} tone="bad">
		<b>This view cannot be drawn.</b> If pogod was upgraded, reload the page.
		Otherwise this is a bug: ${String(t)}
	<//>`:e}function Mw(){Et(()=>{let e=()=>document.querySelector("main input[type=search]");function t(n){if(!(n.key!=="/"||n.ctrlKey||n.metaKey)&&!document.querySelector("input:focus, dialog[open]")){
if(n.preventDefault(),e())return e()?.focus();addEventListener("hashchange",()=>setTimeout(()=>e()?.focus()),{once:!0}),io(M("jobs"))}}return addEventListener("keydown",t),()=>removeEventListener("key\
down",t)},[])}function Cw(){return l`<${$e} title="Not found" />
		<${L}><${ee} title="No view has this address">Begin at <a href=${M("")}>the overview</a>.<//><//>`}document.body.replaceChildren();Hc(l`<${Sw} />`,document.body);
